"""Loads a rules folder as a :class:`PolicyTree`, and collects the problems of all files. Start at :func:`tree_of`.

Loading takes these steps, most of them in ``loading/``. It repeats steps 3 to 5 for each folder that extends another:

1. Follow ``extends``, and read the bytes of the files (``syntax/rule_files.py``). This needs no YAML parser, and is
   enough to find compiled rules in the cache.
2. Check each file against its JSON Schema, and parse it (``parsed_files.py``). No file depends on another, so each
   result can be cached.
3. Give each subpolicy the stages and files that refer to it (``chain.py``).
4. Rename the declarations whose names the base uses too (``shadowing.py``, ``qualifying.py``).
5. Merge the facts, switch off or replace rules, and insert stages (``extension.py``, ``replacing.py``, ``stages.py``).
   The result is the base of the next folder.
6. Build the tree, and check that the files fit together (``cross_checks.py``).
7. Declare the fields that house rules read by their paths (``paths/``).

A file that is missing or is not YAML raises ``PolicyError``. Mistakes within files are collected in ``tree.problems``,
so that the author sees them together. Every node keeps its file and line through the merge, which is also how the tree
tells house rules from built-in ones.

Lists of folders here begin with the root of the chain.

A subpolicy can import definitions from the main policy, as in ``shares: [sidecars]``. Such a definition may read only
facts that both policies declare.
"""

import hashlib
import json
import re
from collections.abc import Iterable, Iterator
from dataclasses import replace
from functools import partial

from podlaw.engine.errors import Place, PolicyError, Problem
from podlaw.engine.loading import cross_checks
from podlaw.engine.loading.chain import merge_chain
from podlaw.engine.loading.declarations import FACTS, list_rule_sets
from podlaw.engine.loading.extension import Merged
from podlaw.engine.loading.first_edition import is_first_edition, with_default_operations
from podlaw.engine.loading.gained_fields import with_added_fields
from podlaw.engine.loading.house_rules import compare_with_shipped
from podlaw.engine.loading.own_fields import mark_own_fields
from podlaw.engine.loading.parsed_files import Files, Parse, parse_file, parse_rule_set
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.loading.released_copies import Dropping
from podlaw.engine.loading.replacing import rules_of_kubernetes
from podlaw.engine.loading.shared_definitions import shared_rule_sets
from podlaw.engine.loading.unread_fields import unread_fields
from podlaw.engine.syntax.fact_schema import read_fact_schema
from podlaw.engine.syntax.minors import range_problems
from podlaw.engine.syntax.policy_manifest import read_policy_file
from podlaw.engine.syntax.reader import Reader
from podlaw.engine.syntax.rule_files import MANIFEST, RuleFiles
from podlaw.engine.syntax.rule_tree import RuleSet, definitions_in
from podlaw.engine.syntax.yaml_nodes import Mapping, as_mapping
from podlaw.engine.values.own_names import unqualified
from podlaw.engine.values.records import Record

_EXTEND_HINT = "to build on the shipped rules, write `extends: kubernetes-resources` in policy.yaml"


def tree_of(files: RuleFiles, parse: Parse = parse_file, *, dropping: Dropping = Dropping.PUBLIC) -> PolicyTree:
    """Parse the files of a chain, merge them, and build the tree of the policy and its subpolicies.

    :param parse: reads one file; a caller can pass a function that caches.
    :param dropping: which unedited copies of released definitions mean the shipped ones.
    :raises PolicyError: if a file is missing or is not YAML; errors within files are problems of the tree.
    """
    chain = _parse_chain(files, parse)
    unshipped, of_kubernetes = _classify_root(files, chain.folders[0], parse)
    if not files.extends_shipped:  # no upgrade rewrites any other root
        dropping = Dropping.NONE
    written = tuple(file.rule_set for folder in chain.folders for file in folder.values() if file.rule_set)
    root_rule_sets = list_rule_sets(chain.folders[0].values())
    main, subpolicies = merge_chain(chain.folders, dropping, simulates=files.simulates)

    # These arguments describe the chain of folders, which is the same for all subpolicies.
    new_tree = partial(
        PolicyTree,
        digest=chain.digest,
        extends=files.extends,
        folders=tuple(folder.folder for folder in files.extended_folders()),
        example_files=files.example_files(),
        unshipped=unshipped,
        of_kubernetes=of_kubernetes,
        written=written if files.extends else (),
        has_shipped_root=files.is_shipped or files.extends_shipped,
    )
    tree = _build_tree(main.files, partial(new_tree, kinds=chain.kinds))

    subtrees = {}
    for name, merged in subpolicies.items():
        subtree = _build_subpolicy(tree, merged, files, partial(new_tree, subfolder=name))
        is_untouched = files.extends_shipped and _is_untouched(subtree, merged, root_rule_sets)
        subtrees[name] = replace(subtree, is_untouched=is_untouched)
    switched_off = tuple(rule for merged in (main, *subpolicies.values()) for rule in merged.switched_off)

    tree = replace(tree, parts=subtrees, switched_off=switched_off, problems=tree.problems + chain.test_problems)
    tree = _declare_paths(_fill_added_fields(tree, main))
    return mark_own_fields(_mark_unread_fields(tree, files), files)


class _ParsedChain(Record, frozen=True):
    """The files of a chain, parsed but not yet merged. ``folders`` has neither tests nor the tables of ``kinds``."""

    folders: list[Files]
    digest: str
    kinds: tuple[str, ...]
    test_problems: list[Problem]


def _parse_chain(files: RuleFiles, parse: Parse) -> _ParsedChain:
    """Parse all files, and raise :class:`PolicyError` for the problems that make it pointless to go on."""
    sources = (*files.extended, files)
    fatal: list[Problem] = []
    folders = [_parse_folder(source, parse, fatal) for source in sources]

    digests = {}
    kinds = []
    test_problems: list[Problem] = []
    for depth, folder in enumerate(folders):
        for path, file in list(folder.items()):
            if not file.affects_answers:
                test_problems += file.problems
                del folder[path]
                continue
            digests["/" * depth + path] = file.digest  # the prefix tells equal paths of different folders apart
            if file.kinds:
                kinds.append(file.kinds)
                fatal += file.problems
                del folder[path]

    fatal += _find_misplaced_extends(folders)
    if not fatal:  # a file that could not be parsed would seem to be missing
        fatal += _find_missing_files(sources, folders)
    if fatal:
        raise PolicyError(fatal)

    digest = hashlib.sha256(json.dumps(digests, sort_keys=True).encode()).hexdigest()
    return _ParsedChain(folders, digest, tuple(kinds), test_problems)


def _parse_folder(source: RuleFiles, parse: Parse, problems: list[Problem]) -> Files:
    folder = {}
    for file in source.files:
        try:
            folder[file.path] = parse(file)
        except PolicyError as error:
            problems += error.problems
    return folder


def _find_misplaced_extends(folders: list[Files]) -> Iterator[Problem]:
    """Yield a problem for each ``extends`` that :func:`rule_files` did not follow."""
    for depth, folder in enumerate(folders):
        for path, file in folder.items():
            extends = as_mapping(file.node).get("extends")
            was_followed = depth > 0 and path == MANIFEST
            if extends is None or was_followed:
                continue

            if subfolder := path.rpartition("/")[0]:
                hint = f"to use the rules of this folder, write `extends: ./{subfolder}` in the policy.yaml above it"
            else:
                hint = "write it at the beginning of a line of policy.yaml, and only there"
            yield extends.place.problem("`extends` cannot be used like this", hint)


def _find_missing_files(sources: Iterable[RuleFiles], folders: list[Files]) -> Iterator[Problem]:
    """Yield a problem for each file that a folder lacks, or for an ``extends`` that seems to be forgotten."""
    for depth, (source, folder) in enumerate(zip(sources, folders, strict=True)):
        is_root = depth == 0
        manifest = folder[MANIFEST].node if MANIFEST in folder else None
        if is_root and isinstance(manifest, Mapping) and _looks_like_extension(manifest):
            yield manifest.place.problem("the policy lacks `extends`", _EXTEND_HINT)
            continue

        if MANIFEST not in folder:
            yield Problem(f"{source.folder}/{MANIFEST}", 1, 1, f"the rules folder lacks {MANIFEST}", _EXTEND_HINT)
        if is_root and FACTS not in folder:
            yield Problem(f"{source.folder}/{FACTS}", 1, 1, f"the rules folder lacks {FACTS}")


def _looks_like_extension(manifest: Mapping) -> bool:
    return manifest.get("kubernetes") is None and manifest.get("operations") is None


def _classify_root(files: RuleFiles, root: Files, parse: Parse) -> tuple[frozenset[Place], frozenset[str]]:
    """Return the places of the root's rules that podlaw does not ship, and the names whose change is a simulation."""
    rule_sets = list_rule_sets(root.values())
    if files.extends_shipped:
        originals, unshipped = rule_sets, frozenset[Place]()
    else:
        root_source = files.extended[0] if files.extended else files
        originals, unshipped = compare_with_shipped(root_source, rule_sets, parse)

    if not files.simulates:
        return unshipped, frozenset()
    definitions = {definition.name for original in originals for definition in original.definitions}
    return unshipped, rules_of_kubernetes(originals) | definitions


def _build_subpolicy(main: PolicyTree, merged: Merged, files: RuleFiles, new_tree: partial[PolicyTree]) -> PolicyTree:
    """Return the tree of a subpolicy, with what it takes from the main policy."""
    is_shipped = files.extends_shipped and not merged.earlier_facts
    tree = _build_tree(merged.files, new_tree, main.policy.minors, is_shipped=is_shipped)

    reader = Reader()
    shared = shared_rule_sets(reader, tree.policy, tree.rule_sets.values(), main)
    if tree.policy.handover is not None and not main.problems and not tree.problems:
        cross_checks.check_handover(reader, tree.policy.handover, main, tree)

    tree = replace(tree, problems=tree.problems + reader.problems, shared=shared, switched_off=merged.switched_off)
    return mark_own_fields(_mark_unread_fields(_fill_added_fields(tree, merged), files), files)


def _is_untouched(subpolicy: PolicyTree, merged: Merged, shipped: list[RuleSet]) -> bool:
    """Whether a subpolicy is made of shipped files alone, so that all folders can share its entries in the cache.

    A folder can reach a subpolicy in only two ways. Its stages, rules, facts, tables, copied files and ``switch off``
    are merged into the subpolicy. Or it changes a definition that the subpolicy shares with the main policy, which
    is then no longer the very object that was parsed from a shipped file.
    """
    was_merged = bool(merged.earlier_facts)
    if was_merged or subpolicy.problems:
        return False
    shipped_ids = {id(definition) for definition in definitions_in(shipped)}
    return all(id(definition) in shipped_ids for definition in definitions_in(subpolicy.shared))


def _build_tree(
    files: Files, new_tree: partial[PolicyTree], main_minors: tuple[str, ...] | None = None, *, is_shipped: bool = False
) -> PolicyTree:
    """Read the merged files of one policy or subpolicy, and check that they fit together."""
    reader = Reader()
    reader.problems += files[MANIFEST].problems + files[FACTS].problems
    manifest = as_mapping(files[MANIFEST].node)
    facts = as_mapping(files[FACTS].node)

    fact_schema = files[FACTS].fact_schema or read_fact_schema(reader, facts)
    policy = read_policy_file(manifest)
    if manifest.get("kubernetes") is None:
        if main_minors is not None:  # a subpolicy inherits the versions
            policy = replace(policy, minors=main_minors)
        elif isinstance(files[MANIFEST].node, Mapping):  # the schema reports anything else
            reader.problem(manifest.place, "the policy lacks `kubernetes`", "add a line `kubernetes: ...`")

    rule_sets, all_are_named = _collect_rule_sets(reader, files)
    if not is_shipped and is_first_edition(facts, rule_sets):  # asking can unpack all facts
        rule_sets = {name: with_default_operations(rule_set, policy.operations) for name, rule_set in rule_sets.items()}

    # Skip the checks that would only report the consequences of an earlier problem.
    manifest_is_sound = not _has_problems(reader, manifest.place.file)
    if all_are_named:
        cross_checks.check_rule_set_names(reader, policy, rule_sets)
    if manifest_is_sound:
        cross_checks.check_questions(reader, policy, fact_schema)
        cross_checks.check_operations(reader, policy, rule_sets)
        cross_checks.check_stages(reader, policy, rule_sets, fact_schema)
        cross_checks.check_all_run(reader, policy, rule_sets, files)
    cross_checks.check_definitions(reader, rule_sets)
    cross_checks.check_tables(reader, rule_sets, fact_schema)
    reader.problems += range_problems(rule_sets, policy.minors)

    tables_are_typed = all(table.is_typed for rule_set in rule_sets.values() for table in rule_set.tables)
    facts_are_sound = tables_are_typed and not _has_problems(reader, facts.place.file)
    return new_tree(policy, fact_schema, rule_sets, problems=reader.problems, facts_are_sound=facts_are_sound)


def _has_problems(reader: Reader, file: str) -> bool:
    return any(problem.file == file for problem in reader.problems)


def _collect_rule_sets(reader: Reader, files: Files) -> tuple[dict[str, RuleSet], bool]:
    """Return the rule sets by name, and whether every rule file has a rule set with a valid name."""
    rule_sets: dict[str, RuleSet] = {}
    all_are_named = True
    for path, file in files.items():
        if path in (MANIFEST, FACTS):
            continue
        # In a subfolder that is no subpolicy, a policy.yaml or facts.yaml is a rule file like any other.
        parsed = file if file.node is None else parse_rule_set(file.node, file.digest)
        reader.problems += parsed.problems

        rule_set = parsed.rule_set
        if rule_set is None:
            all_are_named = False
            continue
        if not re.fullmatch("[a-z][a-z0-9-]*", unqualified(rule_set.name)):
            all_are_named = False

        if namesake := rule_sets.get(rule_set.name):
            message = f"rule set `{rule_set.name}` stands in two files, also in {namesake.place.file}"
            reader.problem(rule_set.place, message, "give one of them a different name")
        else:
            rule_sets[rule_set.name] = rule_set
    return rule_sets, all_are_named


def _declare_paths(tree: PolicyTree) -> PolicyTree:
    if not tree.extends or not tree.facts_are_sound:
        return tree
    from podlaw.engine.paths.declaring import declare_paths  # it imports the checker, which is slow

    return declare_paths(tree, filter(tree.has_added_declarations, tree.rule_sets.values()))


def _mark_unread_fields(tree: PolicyTree, files: RuleFiles) -> PolicyTree:
    return replace(tree, unread=unread_fields(tree.fact_schema, tree.visible_rule_sets, files))


def _fill_added_fields(tree: PolicyTree, merged: Merged) -> PolicyTree:
    """Where an extended folder constructs a fact, give empty values to the fields that later folders add to it."""
    if not tree.facts_are_sound:
        return tree

    for folder, known_facts in merged.earlier_facts.items():
        if known_facts is None or known_facts is merged.files[FACTS].node:
            continue  # no later folder declares facts
        tree = with_added_fields(tree, read_fact_schema(Reader(), known_facts), folder)
    return tree
