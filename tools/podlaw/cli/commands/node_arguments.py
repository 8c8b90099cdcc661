"""The arguments and the help of ``podlaw node``."""

import argparse
from typing import Final

from podlaw.cli import options
from podlaw.cli.command import Command

_TYPED_FILES: Final = """\
to save the state of the node N:
  --pods            kubectl get pods -A -o json --field-selector spec.nodeName=N
  --summary         kubectl get --raw /api/v1/nodes/N/proxy/stats/summary
  --kubelet-config  kubectl get --raw /api/v1/nodes/N/proxy/configz

without a cluster, write the --summary yourself. This node is short of memory:
  node:
    memory: {availableBytes: 92Mi, workingSetBytes: 8100Mi}
    fs: &disk
      {availableBytes: 60Gi, capacityBytes: 99Gi, inodesFree: 800, inodes: 900}
    runtime: {imageFs: *disk}
    systemContainers:
    - {name: pods, memory: {availableBytes: 6292Mi, workingSetBytes: 1900Mi}}
  pods:
  - podRef: {name: a, namespace: default}
    memory: {workingSetBytes: 600Mi}
    ephemeral-storage: {usedBytes: 7Gi}
    containers: [{name: app, rootfs: {usedBytes: 6Gi}, logs: {usedBytes: 0}}]
    volume: [{name: data, usedBytes: 1Gi}]
  - podRef: {name: b, namespace: default}
    memory: {workingSetBytes: 400Mi}
    ephemeral-storage: {usedBytes: 1Gi}
    containers: [{name: app, rootfs: {usedBytes: 1Gi}, logs: {usedBytes: 0}}]
  - podRef: {name: c, namespace: default}
    memory: {workingSetBytes: 900Mi}
    ephemeral-storage: {usedBytes: 1Gi}
    containers: [{name: app, rootfs: {usedBytes: 1Gi}, logs: {usedBytes: 0}}]
if you need only the eviction order and storage limits, leave out `node`.

this --node gives the OOM scores:
  kind: Node
  metadata: {name: node-1}
  status: {capacity: {cpu: 4, memory: 8Gi, ephemeral-storage: 99Gi, pods: 110}}
"""


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments to the parser."""
    options.rules(parser)
    parser.add_argument(
        "what",
        metavar="NODE",
        nargs="?",
        help="the name of a node to read from the cluster, or `simulate` to follow a node through the observations in"
        " --steps",
    )
    options.cluster(parser)
    for name, what in (
        ("--node", "the Node, as `kubectl get node NAME -o json` prints it"),
        ("--pods", "the node's Pods, as `kubectl get pods -o json` prints them"),
        ("--summary", "the kubelet's response at /stats/summary, or statistics that you write yourself (see below)"),
        ("--kubelet-config", "the kubelet's configuration file, or its response at /configz"),
        ("--pod", "new Pods or workloads to try on the node"),
        ("--limit-ranges", "the LimitRanges of the new Pod's namespace"),
        ("--steps", "for simulate: observations, each with `at` (such as 30s) and `summary`"),
    ):
        action = "append" if name in ("--pods", "--pod", "--limit-ranges") else options.StoreAction
        parser.add_argument(
            name, metavar="FILE", type=options.text, action=action, help=f"{what}; - for standard input"
        )
    options.assumed_usage(parser)
    options.user(parser)
    parser.add_argument("--signal", metavar="SIGNAL", help="explain the whole eviction order for this signal")
    parser.add_argument(
        "-v", "--verbose", action="store_true", help="also show the tables of all Pods, containers and signals"
    )
    parser.add_argument(
        "--layout",
        choices=tuple(options.LAYOUTS),
        help="the node's disks: `one` has a single disk, `images` has a separate disk for images and "
        "containers, and `split` has a separate disk for images only (default: inferred from the summary)",
    )
    options.kubernetes(parser, "the Kubernetes version (default: that of the cluster and the Node, or 1.35)")
    options.output(parser, "text", "json", "html")
    parser.epilog = f"{_TYPED_FILES}\n{parser.epilog}"


COMMAND: Final = Command(
    "node",
    "report on a node: pressure, evictions, what fits",
    add_arguments,
    (
        "podlaw node --node node.json --pods pods.json --summary summary.json",
        "kubectl podlaw node worker-1 --signal memory.available",
        "podlaw node simulate --pods pods.json --steps steps.json",
    ),
)
