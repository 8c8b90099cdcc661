"""Lines of a decision log."""

import json

from tests.builders import container, pod

TIME = "2027-01-01T16:03:54.970706Z"
STOPPED = f'{{"time": "{TIME}", "level": "info", "event": "stopped"}}\n'


def decision(name, **spec):
    inputs = {"pod": pod(container(limits={"cpu": "1", "memory": "1Gi"}), **spec)}
    case = {"id": f"{TIME}/{name}", "time": TIME, "kubernetes": "1.35", "input": inputs}
    return json.dumps(case | {"expect": {"outcome": "admitted"}}, separators=(",", ":"), ensure_ascii=False) + "\n"
