"""Searches the vocabulary of a policy and its subpolicies."""

from collections.abc import Iterator
from dataclasses import replace

from podlaw.authoring.editing.vocabulary_words import Role, Vocabulary, Word
from podlaw.authoring.vocabulary import public_kinds, public_subpolicies
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax import types
from podlaw.engine.syntax.reader import nearest
from podlaw.engine.values.own_names import unqualified
from podlaw.engine.values.records import Record


class WordMatches(Record, frozen=True):
    """The matches, the best first within each policy; without any, ``hint`` may name a similar word."""

    matches: dict[str, list[Word]]
    """The words by their subpolicy, with "" for the main policy."""
    hint: str = ""


def search(tree: PolicyTree, text: str) -> WordMatches:
    """Return the words whose name or description contains every term of a text, ignoring case."""
    terms = text.casefold().split()
    words_by_policy = _collect_public_words(tree)

    matches = {}
    for subpolicy, words in words_by_policy.items():
        if matching := [word for word in words if _mentions_all(word, terms)]:
            matches[subpolicy] = sorted(matching, key=lambda word: _rank(word, "".join(terms)))
    if matches:
        return WordMatches(matches)

    names = {word.name.rpartition(".")[2] for words in words_by_policy.values() for word in words}
    return WordMatches({}, hint=nearest(text, sorted(names)))


def _mentions_all(word: Word, terms: list[str]) -> bool:
    description = f"{word.name} {word.about}".casefold()
    return all(term in description for term in terms)


def _rank(word: Word, query: str) -> int:
    """Return a sort key: an exact name comes first, then a part of the name, then all other matches."""
    name = word.name.casefold()
    if query in (name, name.rpartition(".")[2]):
        return 0
    return 1 if query in name else 2


def _collect_public_words(tree: PolicyTree) -> dict[str, list[Word]]:
    """Return the words of the main policy under "", and for each subpolicy those that the main policy lacks."""
    main_words = list(_list_words(tree))
    main_signatures = {word.signature for word in main_words}
    words = {"": main_words}
    for name, subpolicy in public_subpolicies(tree).items():
        words[name] = [word for word in _list_words(subpolicy) if word.signature not in main_signatures]
    return words


def _list_words(tree: PolicyTree) -> Iterator[Word]:
    """Yield each public word once. A member of a kind is named with that kind, such as ``Container.limits``."""
    vocabulary = Vocabulary(tree)
    kinds = public_kinds(tree)
    member_places = set()
    for kind in vocabulary.schema.kinds:
        for word in vocabulary.members(types.kind(kind)):
            if word.place is None:
                continue  # every kind has `path` and `position`
            member_places.add(word.place)
            if kind in kinds and not word.internal_to:
                yield replace(word, name=f"{unqualified(kind)}.{unqualified(word.name)}")

    kind_words = [word for word in vocabulary.kinds() if word.name in kinds]
    for word in (*vocabulary.names(), *kind_words):
        is_member = word.role is Role.DEFINITION and word.place in member_places
        if not is_member and not word.internal_to:
            yield replace(word, name=unqualified(word.name))
