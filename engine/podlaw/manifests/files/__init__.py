"""Recognizes what a file holds, such as manifests or a kubelet's summary. Start at :mod:`.file_decoder`."""
