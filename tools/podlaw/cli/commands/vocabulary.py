"""``podlaw rules vocabulary``: lists or searches the words that rules can use."""

import argparse
import sys
from collections.abc import Iterator

from podlaw.authoring.vocabulary import vocabulary
from podlaw.authoring.word_search import WordMatches, search
from podlaw.cli.output.style import Style
from podlaw.cli.output.text import write_errors, write_lines
from podlaw.cli.rules_folder import rules_folder
from podlaw.engine import Policy


def run(options: argparse.Namespace) -> int:
    """Print the whole vocabulary, or the words that match a search; return 1 if none matches, else 0."""
    policy = Policy.load(rules_folder(options.rules))
    if not options.word:
        sys.stdout.write(vocabulary(policy))
        return 0
    result = search(policy.rules.tree, options.word)
    if not result.matches:
        hint = result.hint or "read any other field of a Pod or PVC by its path, as in pod.spec.hostNetwork"
        write_errors([f"no word matches {options.word!r}: {hint}"])
        return 1
    write_lines(_match_lines(result, Style.of(sys.stdout)))
    return 0


def _match_lines(result: WordMatches, style: Style) -> Iterator[str]:
    for subpolicy, words in result.matches.items():
        if subpolicy:
            yield from ("", style.painted(f"Only in the rules of {subpolicy}/", "bold"))
        for word in words:
            yield from style.paragraph(word.signature, 0, 6)
            yield from style.paragraph(word.about, 4)
