"""Finds the fields of Kubernetes' objects that podlaw reads, and those whose types it checks.

A field is a kind, or "" for any, and a path without steps for lists: ``("Pod", "spec.tolerations.key")``.
"""

import ast
from functools import cache

from podlaw.manifests.objects.kinds import shipped_kinds
from tests.conftest import known
from tests.places import ROOT, RULES

_ADMITTED = {
    "pod": "Pod",
    "persistentVolumeClaim": "PersistentVolumeClaim",
    "limitRanges": "LimitRange",
    "resourceQuotas": "ResourceQuota",
}
"""Admission reads these inputs for each object of their kind, and reports each wrong type in them."""

_INPUTS = {
    "": {"node": "Node", "namespace": "Namespace", "priorityClass": "PriorityClass", "runtimeClass": "RuntimeClass"},
    "node": {"pod": "Pod", "node": "Node"},
    "diagnosis": {"waitingPod": "Pod", "candidateNode": "Node", "death": "."},
    "namespace": {"objects": "", "resourceQuotas": "ResourceQuota", "limitRanges": "LimitRange"},
}
"""The other inputs that are objects of Kubernetes, or hold some, by subpolicy."""

_HOLDERS = {"templates.object.": "Pod", "pod.": "Pod", "template.": "Pod"}
_TEMPLATES = ("spec.template", "spec.jobTemplate.spec.template")

_NOT_WRITTEN = (
    # podlaw adds these to an object.
    *("podlaw", "stored", "templates", "unknownUsage"),
    # Only programs write these.
    *("status", "metadata.managedFields", "metadata.resourceVersion", "metadata.finalizers", "metadata.continue"),
    *("metadata.creationTimestamp", "metadata.deletionTimestamp"),
    # These are in custom resources, or in objects that only a cluster sends.
    *("spec.targetRef", "spec.sourceRef", "spec.matchConstraints"),
    *("spec.chart", "spec.postRenderers", "spec.targetNamespace", "spec.patches", "spec.components"),
    # Kubernetes has no such fields. Their facts are declared for another place, where it has them.
    *("spec.metrics.resource.container", "spec.strategy.rollingUpdate.partition", "spec.resourceClaims.kind"),
)
_WRITTEN_STATUS = ("status.capacity", "status.allocatable")
"""People write these to describe a Node to podlaw."""

_READING_FUNCTIONS = ("at", "text_at", "items_at", "part", "object_at", "objects_at")


def is_within(path, outer):
    return f"{path}.".startswith(f"{outer}.")


def field_at(kind, path):
    """Return the field at a path of an object; in a template, that is a field of a Pod."""
    for template in _TEMPLATES:
        if is_within(path, template):
            return "Pod", path.removeprefix(f"{template}.") if path != template else "spec"
    return kind, path


def _paths_of_facts(schema, type_, outer_kinds=()):
    element = type_.of or type_
    if not element.kind or element.name in outer_kinds:
        return
    for fact in schema.kinds[element.name].fields.values():
        if fact.path and fact.path != (".",):
            path = ".".join(fact.path)
            yield path
            for inner in _paths_of_facts(schema, fact.type, (*outer_kinds, element.name)):
                yield f"{path}.{inner}"


def _fields_of_inputs(subpolicy, kinds_by_input):
    policy = known(RULES).parts[subpolicy] if subpolicy else known(RULES)
    schema = policy.outline.fact_schema
    for name, kind in kinds_by_input.items():
        for path in _paths_of_facts(schema, schema.inputs[name].type):
            holder = next(filter(path.startswith, _HOLDERS), "")
            if holder:
                yield _HOLDERS[holder], path.removeprefix(holder)
            elif path.startswith("byKind."):
                _, inner_kind, inner_path = path.split(".", 2)
                if inner_kind in shipped_kinds().built_in:
                    yield inner_kind, inner_path
            elif kind != ".":
                yield field_at(kind, path)


def _fields_in_code():
    """Yield the paths below ``spec`` and ``metadata`` that Python code spells out, in a tuple or as arguments."""
    for folder in ("engine", "server", "tools"):
        for file in (ROOT / folder).rglob("*.py"):
            text = file.read_text("utf-8")
            if "manifests.json_path" in text and ('"spec", ' in text or '"metadata", ' in text):
                yield from (field_at("", path) for path in paths_in(text))


def paths_in(source):
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Call) and getattr(node.func, "id", "") in _READING_FUNCTIONS:
            arguments = node.args[1:]
        elif isinstance(node, ast.Tuple):
            arguments = node.elts
        else:
            continue
        steps = []
        for argument in arguments:
            if not isinstance(argument, ast.Constant):
                break
            steps += [argument.value] if isinstance(argument.value, str) else []
        is_list_of_keys = len({"spec", "metadata", "status"} & set(steps[:2])) == 2
        if steps[:1] in (["spec"], ["metadata"]) and not is_list_of_keys:
            yield ".".join(steps)


def _is_written(kind, path):
    if kind == "Node" and path in _WRITTEN_STATUS:
        return True
    return not any(is_within(path, outer) for outer in _NOT_WRITTEN)


@cache
def read_fields():
    """Return the fields that people write, and that rules or code read."""
    fields = {*admitted_fields(), *_fields_in_code()}
    for subpolicy, kinds_by_input in _INPUTS.items():
        fields.update(_fields_of_inputs(subpolicy, kinds_by_input))
    return {field for field in fields if _is_written(*field)}


@cache
def admitted_fields():
    """Return the fields whose types admission checks."""
    return set(_fields_of_inputs("", _ADMITTED))


def _leaves(tree, steps=()):
    for step, inner in tree.items():
        inner_steps = (*steps, step) if step else steps
        yield from _leaves(inner, inner_steps) if isinstance(inner, dict) else [".".join(inner_steps)]


@cache
def typed_fields():
    """Return the fields that have a type in the table of kinds."""
    kinds = shipped_kinds()
    trees = {"": kinds.field_types, **kinds.field_types_by_kind}
    return {(kind, path) for kind, tree in trees.items() for path in _leaves(tree)}


def field_of(slip):
    path = ".".join(step for step in slip.steps if isinstance(step, str))
    return field_at(slip.valid_document.get("kind"), path)


def leads_to(field, others):
    """Whether a field is one of the others, contains one, or is an entry of a map among them."""
    kind, path = field
    for other_kind, other_path in others:
        is_same_kind = kind == other_kind or "" in (kind, other_kind)
        is_entry = other_path.endswith(_MAPS) and is_within(path, other_path)
        if is_same_kind and (is_within(other_path, path) or is_entry):
            return True
    return False


_MAPS = (
    *("labels", "annotations", "Labels", "nodeSelector", "capacity", "allocatable", "podFixed", "hard"),
    *("requests", "resources.limits", "min", "max", "default", "defaultRequest", "maxLimitRequestRatio"),
)


def is_read(slip):
    """Whether a slip is in a field that people write and podlaw reads. A wrong indentation can affect any."""
    if slip.valid_document.get("kind") == "Event":
        return False
    return bool(slip.text) or leads_to(field_of(slip), read_fields())
