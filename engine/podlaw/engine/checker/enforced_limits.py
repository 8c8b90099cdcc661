"""Writes the built-in definition that advice offers in place of a limit as the manifest declares it.

    container.limits["cpu"]      enforcedLimit(pod, container, "cpu")
    pod.totalLimits["cpu"]       enforcedPodLimit(pod, "cpu")
    volume.emptyDir.sizeLimit    enforcedSizeLimit(volume)

Unlike the declared limit, such a definition is absent whenever nothing is limited.
"""

from podlaw.engine.checker.listed_values import ListedValues, read_section
from podlaw.engine.checker.reachability import named
from podlaw.engine.checker.terms import Term
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.values.own_names import qualified


def write_enforced_limit(term: Term, listed: ListedValues, policy: PolicyTree) -> str:
    """Return the enforced limit for a declared one; "" if there is none that the author can write in its place."""
    limit = named(term)
    if limit.operation == "field" and listed.is_size_limit(limit):
        volume = find_owner(limit, "Volume")
        return write_call("size limit of the emptyDir", policy, volume=volume.tree) if volume else ""
    if limit.operation != "index":  # such as a definition, whose parameters mean nothing outside it
        return ""
    if listed.find_entry(limit, "maps of limits before their defaults"):
        return ""

    amounts, resource = limit.parts
    pod = find_owner(amounts, "Pod")
    if pod and listed.find_entry(limit, "sums of limits"):
        return write_call("limit of the Pod", policy, pod=pod.tree, resource=resource.tree)

    container = find_owner(amounts, "Container")
    loop_source = listed.presence.loop_sources.get(container.data) if container else None
    pod = find_owner(loop_source, "Pod") if loop_source else None
    if container and pod and listed.find_entry(limit, "maps of limits"):
        arguments = {"pod": pod.tree, "container": container.tree, "resource": resource.tree}
        return write_call("limit of the container", policy, **arguments)
    return ""


def write_call(advice: str, policy: PolicyTree, **arguments: object) -> str:
    """Return an expression of the section "advice"; "" if the policy lacks its definition, or has a namesake."""
    template = str(read_section("advice")[advice])
    name, _, _ = template.partition("(")
    definitions = policy.definitions(policy.policy.minors[0])
    if name not in definitions or policy.is_added(definitions[name].place.file) or qualified(name) in definitions:
        return ""
    return template.format(**arguments)


def find_owner(term: Term, kind: str) -> Term | None:
    """Return the input or variable of a kind from which a term reads."""
    owners = (part for part in term.all() if part.operation in ("input", "variable") and part.type.name == kind)
    return next(owners, None)
