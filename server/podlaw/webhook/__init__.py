"""The admission webhook: it warns about workloads whose Pods the cluster will refuse. It needs ``podlaw[webhook]``."""
