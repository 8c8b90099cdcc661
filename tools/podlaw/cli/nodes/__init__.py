"""The parts of ``podlaw node``, which shows what the kubelet and the scheduler do on one node.

Start at ``run`` in ``cli/commands/node.py``. It reads files or a cluster (``inputs``), asks the rules (``assessment``,
or ``simulation`` for a sequence of observations), and prints the result (``report_text``).
"""
