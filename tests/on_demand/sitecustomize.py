"""With this folder in its PYTHONPATH, a server prepares a test's rules only for the default Kubernetes version.

It compiles another version when a call needs it. The shipped rules are prepared whole, since all tests share them.
"""

import sys

if {"podlaw.server.worker", "podlaw.cli.page.loader"} & set(sys.orig_argv):
    from copy import copy

    from podlaw.engine import precompilation

    precompile = precompilation.precompile

    def precompile_default_version(policy):
        if not policy.rules.keys.is_shipped:
            policy = copy(policy)
            policy.minors = (policy.default_minor,)
        return precompile(policy)

    precompilation.precompile = precompile_default_version
