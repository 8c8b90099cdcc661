"""The parts of ``podlaw node``, which shows what the kubelet and the scheduler do on one node.

Start at ``run`` in ``cli/commands/node.py``. It reads files or a cluster (``inputs``), asks the rules (``assessment``),
and prints the result (``report_text``).
"""
