"""The start of a replay's report: what was asked of whom, and whether that shows conformance to a profile."""

import argparse
import os
from collections.abc import Iterator

from podlaw.cli.rules_folder import VARIABLE
from podlaw.conformance.format import Case, Corpus
from podlaw.conformance.replaying import CaseResult
from podlaw.installation import installed_version
from podlaw.manifests.names import counted

Asked = tuple[Case, list[str]]
"""A case and the facets to compare."""


def heading(
    corpus: Corpus, offered: list[Asked], outcomes: list[CaseResult], options: argparse.Namespace
) -> dict[str, str]:
    """Return the facts by name, in order; ``offered`` is the profile, or the whole corpus if there is none."""
    ran = [outcome for outcome in outcomes if not outcome.skipped]
    minors = sorted({outcome.case.kubernetes for outcome in ran}, key=lambda minor: (len(minor), minor))
    facts = {
        "corpus": f"podlaw {installed_version()}" if corpus.is_shipped else ", ".join(map(str, options.cases)),
        "digest": corpus.digest,
        "profile": options.profile or "none",
        "kubernetes": ", ".join(minors) or "none",
        "cases": f"{len(ran)} of {len(offered)} ran",
    }
    if selection := " ".join(_selection(options)):
        facts["selection"] = selection
    facts["target"] = _target(options)
    if options.profile:
        facts["result"] = _result(offered, ran, minors, options)
    return facts


def _selection(options: argparse.Namespace) -> Iterator[str]:
    named = {"kubernetes": ",".join(options.kubernetes)}
    named |= {name: getattr(options, name) for name in ("operation", "prefix", "id", "facets")}
    named |= {"tags": ",".join(options.tags), "exclude-tags": ",".join(options.exclude_tags)}
    shard, shards = options.shard
    if shards > 1:
        named["shard"] = f"{shard}/{shards}"
    return (f"--{name} {value}" for name, value in named.items() if value)


def _target(options: argparse.Namespace) -> str:
    for kind, name in (("program", options.program), ("server", options.server), ("cluster", options.context)):
        if name:
            return f"{kind} {name}"
    own = f"podlaw {installed_version()}"
    rules = options.rules or os.environ.get(VARIABLE)
    return f"{own} with the rules in {rules}" if rules else own


def _result(offered: list[Asked], ran: list[CaseResult], minors: list[str], options: argparse.Namespace) -> str:
    """Return what the run shows. A program can conform for some Kubernetes versions, but not for any other part."""
    if wrong := sum(not outcome.agrees for outcome in ran):  # an expected failure counts, too
        return f"does not conform: {counted(wrong, 'case')} not answered as recorded"
    if options.context:
        return "incomplete: a cluster shows only a part of each answer"
    compared = {outcome.case.id: outcome.facets for outcome in ran}
    needed = [
        (case, facets) for case, facets in offered if not options.kubernetes or case.kubernetes in options.kubernetes
    ]
    if missing := sum(compared.get(case.id) != facets for case, facets in needed):
        return f"incomplete: {counted(missing, 'case')} of the profile not compared in full"
    return f"conforms to {options.profile} for Kubernetes {', '.join(minors)}"
