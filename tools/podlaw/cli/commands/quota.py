"""``podlaw quota``: shows how much quota each namespace needs, beside what it has."""

import argparse
import json
import sys
from collections.abc import Iterator, Sequence
from dataclasses import asdict, replace
from typing import Final

from podlaw.answers.outcomes import input_warnings
from podlaw.answers.quota_needs import NamespaceNeeds, caveats, quota_needs
from podlaw.answers.scopes import scopes
from podlaw.cli.evaluation import client_for, readable
from podlaw.cli.output.data import yaml_text
from podlaw.cli.output.style import Style
from podlaw.cli.output.text import printable, printable_json, write_errors
from podlaw.cli.output.unchecked import notice_lines
from podlaw.manifests.notices import Notice, in_unit

_COLUMNS: Final = {
    "atRest": "at rest",
    "duringUpdates": "updating",
    "atFullScale": "full scale",
    "peak": "both",
    "hard": "has",
}


def run(options: argparse.Namespace) -> int:
    """Print the needs; return 2 without any amounts if part of the input has an error."""
    documents = readable(options)
    if documents is None or documents.errors:
        return 2
    with client_for(options) as client:
        parts = (scope.documents for scope in scopes(documents))
        units = [quota_needs(part, documents.kubernetes, client.ask, options.nodes or 0) for part in parts]
    namespaces = [namespace for needs, _ in units for namespace in needs]
    answers = [answer for _, unit_answers in units for answer in unit_answers]
    notices = [replace(notice, text=f"not counted: {notice.text}") for notice in documents.unchecked]
    notices += (notice for answer in answers for notice in caveats(answer))
    notices += input_warnings(documents)
    remarks = [f"{notice.place}: {notice.label}: {notice.text}" for notice in notices]
    if not namespaces or any(answer.errors for answer in answers):
        write_errors(remarks or ["nothing in the input needs quota"])
        return 2
    if options.output == "yaml":
        write_errors(remarks)
        sys.stdout.writelines(f"# {printable(remark)}\n" for remark in remarks)
        sys.stdout.write("---\n".join(_manifests(namespaces)))
    elif options.output == "json":
        data = {"namespaces": list(map(asdict, namespaces)), "caveats": [notice.data() for notice in notices]}
        sys.stdout.write(printable_json(json.dumps(data, indent=2, default=str)) + "\n")
    else:
        sys.stdout.write("".join(f"{line}\n" for line in _lines(namespaces, notices, Style.of(sys.stdout))))
    return int(getattr(options, "strict", False) and bool(notices))


def _manifests(namespaces: Sequence[NamespaceNeeds]) -> Iterator[str]:
    for namespace in namespaces:
        comment = f"# {printable(namespace.unit)}\n" if namespace.unit else ""
        yield from (comment + yaml_text(json.loads(json.dumps(quota, default=str))) for quota in namespace.quotas)


def _lines(namespaces: Sequence[NamespaceNeeds], notices: Sequence[Notice], style: Style) -> Iterator[str]:
    for namespace in namespaces:
        yield style.painted(printable(in_unit(f"Namespace {namespace.namespace}", namespace.unit)), "bold")
        yield from _tables(namespace.needs, style)
        yield ""
    yield from notice_lines("warning", notices, style, 1)
    yield from style.paragraph('"both" is an update at full scale. -o yaml prints ResourceQuotas based on it.', 0)


def _tables(needs: Sequence[dict[str, str]], style: Style) -> Iterator[str]:
    """Yield a table for each ResourceQuota, and one for the totals that these do not show."""
    limited = [need for need in needs if need["quota"]]
    shown = {(need["resource"], need["peak"]) for need in limited}
    totals = [need for need in needs if not need["quota"] and (need["resource"], need["peak"]) not in shown]
    rows: list[tuple[str, list[str], str]] = []
    quota = None
    for need in (*limited, *totals):
        if need["quota"] != quota:
            quota = need["quota"]
            rows.append((f"  ResourceQuota {quota}" if quota else "  All objects", list(_COLUMNS.values()), ""))
        mark = style.painted("  short", "warning") if quota and "raiseTo" in need else ""
        rows.append((f"    {need['resource']}", [need.get(column, "-") for column in _COLUMNS], mark))
    widths = [2 + max(map(len, column)) for column in zip(*(cells for _, cells, _ in rows), strict=True)]
    first = max(min(max(len(title) for title, _, _ in rows), style.width - sum(widths) - len("  short")), 0)
    for title, cells, mark in rows:
        label = printable(title).ljust(first) if len(title) <= first else f"{printable(title)}\n{' ' * first}"
        yield label + "".join(map(str.rjust, cells, widths)) + mark
    for owner in dict.fromkeys(need["unsetIn"] for need in totals if "unsetIn" in need):
        resources = " or ".join(need["resource"] for need in totals if need.get("unsetIn") == owner)
        yield from style.paragraph(f"A quota on {resources} would reject {owner}: a container does not set it.", 2)
