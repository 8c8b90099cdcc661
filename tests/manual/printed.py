"""Finds the commands that the README and the pages in docs/ print."""

import re

from tests.places import ROOT

PAGES = ["README.md", *sorted(f"docs/{page.name}" for page in ROOT.glob("docs/*.md"))]

_PROGRAMS = r"podlaw|kubectl|helm|kustomize|flux|docker|make|git|go|node|npm|pipx?|uv|python3?|pytest|mkdir|tar|cp|\."
_COMMAND = re.compile(
    rf"""
    ^\ {{4}}\$\ (?P<prompted>.*)\n(?:\ {{4}}(?!\$\ ).*\n|\n)*              # what follows a prompt is its output
    | ^\ {{4}}(?P<plain>(?:[A-Z]+=\S+\ )?(?:{_PROGRAMS})\ (?:.*[\\|]\n)*.*)      # a line can end with \ or |
    """,
    re.MULTILINE | re.VERBOSE,
)


def commands_on(page):
    """Return the indented commands of a page in their order, each on one line and without its comment."""
    text = re.sub(r"(?s)```.*?```", "", (ROOT / page).read_text("utf-8"))
    found = (match["prompted"] or match["plain"] for match in _COMMAND.finditer(text))
    return [" ".join(command.replace("\\\n", " ").partition("  # ")[0].split()) for command in found]
