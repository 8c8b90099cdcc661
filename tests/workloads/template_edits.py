"""Edits of a Deployment that leave its requests alone. tests/cluster/test_updates.py applies them to a real one."""

from podlaw.manifests.json_path import changed
from tests.builders import container, deployment

APP = container(requests={"cpu": "1500m", "memory": "1Gi"}) | {
    "args": ["serve", "--verbose"],
    "env": [{"name": "VERSION", "value": "1.1"}, {"name": "MODE", "value": "live"}],
    "ports": [{"containerPort": 8080}],
    "readinessProbe": {"httpGet": {"port": 8080}},
    "stdin": True,
    "volumeMounts": [{"name": "cache", "mountPath": "/cache"}],
}
WEB = deployment(APP, volumes=[{"name": "cache", "emptyDir": {"sizeLimit": "1Gi"}}], terminationGracePeriodSeconds=60)


def edit_template(*path, to):
    return changed(WEB, ("spec", "template", *path), to)


def edit_container(*path, to):
    return edit_template("spec", "containers", 0, *path, to=to)


UPDATES = {
    "image": edit_container("image", to="app:2"),
    "variable": edit_container("env", 0, "value", to="1.10"),
    "new variable": edit_container("env", to=[*APP["env"], {"name": "DEBUG"}]),
    "fewer arguments": edit_container("args", to=["serve"]),
    "limit": edit_container("resources", "limits", to={"memory": "2Gi"}),
    "probe": edit_container("readinessProbe", "httpGet", "port", to=8081),
    "switched off": edit_container("stdin", to=False),
    "new false": edit_container("securityContext", to={"allowPrivilegeEscalation": False}),
    "new zero": edit_template("spec", "securityContext", to={"runAsUser": 0}),
    "checksum": edit_template("metadata", "annotations", to={"checksum/config": "5d41"}),
    "label": edit_template("metadata", "labels", "track", to="stable"),
    "volume": edit_template("spec", "volumes", 0, "emptyDir", "sizeLimit", to="2Gi"),
    "grace period": edit_template("spec", "terminationGracePeriodSeconds", to=0),
}
NO_UPDATES = {
    "unchanged": WEB,
    "other units": edit_container("resources", "requests", to={"cpu": 1.5, "memory": "1024Mi"}),
    "other units of a volume": edit_template("spec", "volumes", 0, "emptyDir", "sizeLimit", to="1024Mi"),
    "empty list": edit_template("spec", "tolerations", to=[]),
    "empty map": edit_template("spec", "nodeSelector", to={}),
    "empty text": edit_container("imagePullPolicy", to=""),
    "false": edit_template("spec", "hostNetwork", to=False),
    "writable mount": edit_container("volumeMounts", 0, "readOnly", to=False),
    "zero": edit_container("readinessProbe", "initialDelaySeconds", to=0),
    "zero for a default": edit_container("readinessProbe", "timeoutSeconds", to=0),
    "written default": edit_container("imagePullPolicy", to="IfNotPresent"),
    "label of the Deployment": changed(WEB, ("metadata", "labels"), {"track": "stable"}),
}
REMOVALS = {
    "all variables": edit_container("env", to=None),
    "one variable": edit_container("env", to=APP["env"][:1]),
    "order of variables": edit_container("env", to=APP["env"][::-1]),
    "ports": edit_container("ports", to=None),
    "whole probe": edit_container("readinessProbe", to=None),
    "memory request": edit_container("resources", "requests", "memory", to=None),
    "back to a default": edit_template("spec", "terminationGracePeriodSeconds", to=None),
}
"""The updates that only the ReplicaSet shows."""
