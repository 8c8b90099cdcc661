"""The files of ``examples/node``, as options of ``podlaw node``.

The Node has 7 CPUs and four Pods in the namespace ``shop``. The Pods ``a``, ``b`` and ``c`` are BestEffort, Burstable
and Guaranteed. The first Pod, ``potato``, uses more local storage than its limit allows.
"""

import json

from tests.places import ROOT

EXAMPLE = ROOT / "examples" / "node"
NODE = ("--node", EXAMPLE / "node.json")
PODS = ("--pods", EXAMPLE / "pods.json")
SUMMARY = ("--summary", EXAMPLE / "summary.json")
CONFIG = ("--kubelet-config", EXAMPLE / "kubelet-config.yaml")
ALL_FILES = (*NODE, *PODS, *SUMMARY, *CONFIG)
NEW_POD = ("--pod", EXAMPLE / "new-pod.yaml")


def read_example(name):
    return json.loads((EXAMPLE / name).read_text())


def write_json(file, content):
    file.write_text(json.dumps(content))
    return file


def screen(ran):
    """Return all that a command printed, without its line breaks."""
    return " ".join((ran.out + ran.err).split())
