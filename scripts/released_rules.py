"""Records what the releases in ``tests/released`` offered.

Copies of their rules do not count as house rules, and their words can be used even if they are internal today.
Copies of their public definitions mean the shipped ones, and reports name only what was edited in a copied file.
"""

import json
import shutil
import tempfile
import textwrap
from collections.abc import Iterator
from pathlib import Path

from podlaw.engine import legacy_locks, simulations
from podlaw.engine.copies import fingerprints as copy_fingerprints
from podlaw.engine.loader import tree_of
from podlaw.engine.loading import house_rules, released_copies
from podlaw.engine.loading.declarations import list_definitions
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax import internal_words
from podlaw.engine.syntax.internal_words import Declaration
from podlaw.engine.syntax.rule_files import rule_files


def offered(tree: PolicyTree) -> Iterator[str]:
    """Yield the public words of a policy or subpolicy."""
    schema = tree.fact_schema
    words: dict[str, Declaration] = {**schema.inputs, **schema.notes, **schema.conclusions, **tree.tables()}
    words |= {one.name: one for rule_set in tree.rule_sets.values() for one in rule_set.definitions}
    words |= {f"{kind.name}.{name}": field for kind in schema.kinds.values() for name, field in kind.fields.items()}
    words |= {f"stage {stage.name}": stage for stage in tree.policy.stages}
    return (word for word, declared in words.items() if not declared.internal_to)


def wrapped(value: object) -> str:
    """Return JSON in long lines, with sets as sorted lists."""
    text = json.dumps(value, default=sorted).replace("stage ", "stage\0")
    return textwrap.fill(text, 120, break_on_hyphens=False).replace("\0", " ") + "\n"


def main() -> None:
    """Write the fingerprints of the rules and definitions, the digests of the rule sets, and the words."""
    fingerprints: set[str] = set()
    words: dict[str, set[str]] = {}
    definitions: dict[str, dict[str, set[str]]] = {}
    by_rule_set: dict[str, dict[str, set[str]]] = {}
    digests = []
    root = Path(__file__).resolve().parent.parent
    minors = tree_of(rule_files(root / "rules")).policy.minors
    for path in sorted(root.glob("tests/released/*/rules.tar.xz")):
        with tempfile.TemporaryDirectory() as folder:
            shutil.unpack_archive(path, Path(folder))
            tree = tree_of(rule_files(Path(folder, "rules")))
        digests.append(simulations.rule_set_digests(tree))
        if tree.policy.version == "0.7.0":
            versions = {
                name: one.version for part in (tree, *tree.parts.values()) for name, one in part.rule_sets.items()
            }
            legacy_locks.VERSIONS_IN_0_7_0.path.write_text(wrapped(versions), "ascii")
        for subpolicy in (tree, *tree.parts.values()):
            fingerprints.update(map(house_rules.fingerprint, subpolicy.rules()))
            by_name = definitions.setdefault(subpolicy.policy.name, {})
            for rule_set, declared in list_definitions(subpolicy.rule_sets.values()):
                by_name.setdefault(declared.name, set()).add(released_copies.fingerprint(rule_set, declared))
            for rule_set in subpolicy.rule_sets.values():
                known = by_rule_set.setdefault(rule_set.name, {}).setdefault(rule_set.version, set())
                known.update(copy_fingerprints.list_fingerprints(rule_set, minors))
            # 44580e0 could not be extended, and 13b3c2b only in its main policy.
            if path.parent.name != "44580e0" and (path.parent.name != "13b3c2b" or subpolicy is tree):
                words.setdefault(tree.policy.name, set()).update(offered(subpolicy))
    simulations.RELEASED.path.write_text(wrapped(digests), "ascii")
    house_rules.RELEASED.path.write_text(wrapped(sorted(fingerprints)), "ascii")
    released_copies.RELEASED.path.write_text(wrapped(definitions), "ascii")
    copy_fingerprints.RELEASED.path.write_text(wrapped(by_rule_set), "ascii")
    internal_words.RELEASED.path.write_text(wrapped({name: sorted(each) for name, each in words.items()}), "ascii")


if __name__ == "__main__":
    main()
