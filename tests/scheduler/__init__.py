"""Compares podlaw's answers about nodes with a real scheduler: see tests/README.md.

Apart from the differences that the manual names, ``make scheduler`` tolerates only the following:

- Of the predictions whether the Pods of new manifests fit, 2% may be wrong, because podlaw and the scheduler can pick
  different Nodes. The stage ``cluster-all`` has only 75 clusters, and allows 8%. For other Pods, none may be wrong.
- 10% of the predictions whether Pods fit may be "not checked".
- Each rollout that gets stuck must get a warning. Of those that finish, 3% may get a definite warning, and 10% the
  warning "may get stuck".

README.md in this folder has the results, and the commands that repeat them.

``make test`` needs no scheduler, because it grades recorded samples. The first command below grades your last recording
again, and the other two renew the samples. For those, set ``PODLAW_API_SERVER`` to the folder that
``scripts/kubernetes_programs.sh`` prints:

    .venv/bin/python -m tests.scheduler --replay
    .venv/bin/python -m tests.scheduler --count 100 --updates 0 --file tests/scheduler/sample.jsonl.xz
    .venv/bin/python -m tests.scheduler --count 0 --updates 210 --seed 7411 --file tests/scheduler/updates.jsonl.xz
"""
