"""Makes the *seeds* of the search for a counter-example: the requests that it starts from.

Most seeds are the examples of the changed rules. These seldom cover what the change is about, so they are also
rearranged. A seed with one container, ``app``, which requests ``cpu: 1``, can become:

    transplant_elements      the same Pod with an init container that requests ``cpu: 1`` too
    copy_between_resources   ``app`` requests ``cpu: 1`` and ``memory: 1``
    lengthen_lists           the containers ``app-0`` and ``app-1``, if a rule compares a count with 2

The :class:`SearchSpace` limits this to what the changed rules mention: its ``words`` are their identifiers, and its
``texts`` are their strings. Its ``bases`` are the fields that a new object starts with, such as a container's name.
"""

import copy
from collections.abc import Iterator, Sequence
from itertools import permutations, product
from typing import Any, Final

from podlaw.authoring.diff.boundaries import list_field_slots
from podlaw.authoring.diff.request_values import Steps, changed, leaves_of
from podlaw.authoring.diff.search_space import SearchSpace
from podlaw.authoring.testing.example_inputs import default_operation, given_inputs
from podlaw.engine.syntax.rule_tree import Rule
from podlaw.engine.values.minors import covers
from podlaw.engine.verdict import Request
from podlaw.manifests.json_path import at

_MAX_LENGTH: Final = 100
_FIRST: Final = "0"
"""The step to the first element of a list, as in the path ``("pod", "spec", "containers", "0")``."""


def list_seeds(space: SearchSpace, minor: str) -> Iterator[Request]:
    """Yield the examples of the rules for a minor version, then requests with almost nothing in them."""
    rules = [source.rule for source in space.seed_rules if covers(source.rule.since, source.rule.until, minor)]
    for rule in rules:
        yield from _convert_examples(space, rule, minor)

    operation = default_operation(rules[-1], space.operations) if rules else space.operations[0]
    yield from _list_minimal_requests(space, minor, operation)


def _list_minimal_requests(space: SearchSpace, minor: str, full_operation: str) -> Iterator[Request]:
    """For each field that the rules read, yield a request that has only the objects around that field."""
    operation, _, subresource = full_operation.partition("/")
    empty = Request({}, minor, operation, subresource)
    for path, possible_values in list_field_slots(space):
        # Setting the field creates the objects, and they stay when None removes it again.
        with_field = changed(empty, path, possible_values[0], space.bases)
        yield changed(with_field, path, None, space.bases)


def _convert_examples(space: SearchSpace, rule: Rule, minor: str) -> Iterator[Request]:
    for example in rule.examples:
        if example.kubernetes not in ("", minor) or not covers(example.since, example.until, minor):
            continue
        inputs, problem = given_inputs(space.fact_schema, example.given)
        if problem is None:
            operation, _, subresource = (example.on or default_operation(rule, space.operations)).partition("/")
            yield Request(inputs, minor, operation, subresource, example.question)


def transplant_elements(space: SearchSpace, seeds: Sequence[Request]) -> Iterator[Request]:
    """Yield each request with an element of another in a similar list: its container as init container, say."""
    for source, target in _find_similar_lists(space):
        for donor, seed in product(seeds, seeds):
            element = at(donor.inputs, (*source, 0))
            if isinstance(element, dict):
                own_fields = _without_base_fields(space, element, (*source, _FIRST))
                yield changed(seed, (*target, _FIRST), own_fields, space.bases)


def _without_base_fields(space: SearchSpace, element: dict[str, Any], path: Steps) -> dict[str, Any]:
    """Drop the values that every new object at a path starts with."""
    base = space.bases.get(".".join(path), {})
    return {key: value for key, value in element.items() if value != base.get(key)}


def _find_similar_lists(space: SearchSpace) -> Iterator[tuple[Steps, Steps]]:
    """Yield the paths of two lists in an input that the rules read, and that have the same type."""
    for name, declared in space.fact_schema.inputs.items():
        if name not in space.words or not declared.type.kind:
            continue
        fields = space.fact_schema.kinds[declared.type.name].fields.values()
        read_fields = [field for field in fields if field.name in space.words and field.path]
        lists = [field for field in read_fields if field.type.of]
        for source, target in permutations(lists, 2):
            if source.type == target.type:
                yield (name, *source.path), (name, *target.path)


def copy_between_resources(space: SearchSpace, seeds: Sequence[Request]) -> Iterator[Request]:
    """Yield each request with the amounts of one resource copied to another that the rules name."""
    resources = [text for text in space.texts if text in space.fact_schema.unit_of]
    for seed, (source, target) in product(seeds, permutations(resources, 2)):
        request = seed
        for path, value in leaves_of(seed.inputs):
            if path[-1:] == (source,):
                request = changed(request, (*path[:-1], target), value, space.bases)
        yield request


def lengthen_lists(space: SearchSpace, seeds: Sequence[Request]) -> Iterator[Request]:
    """If the rules count, yield each request with as many elements in a list as they compare with, and one more."""
    if not space.is_counting:
        return
    bounds = {int(amount.exact) for amount in space.amounts if 0 < amount.exact <= _MAX_LENGTH}
    lengths = sorted(bounds | {bound + 1 for bound in bounds})

    for seed, length in product(seeds, lengths):
        yield from _repeat_first_elements(space, seed, length)


def _repeat_first_elements(space: SearchSpace, seed: Request, length: int) -> Iterator[Request]:
    """For each list of named objects, yield the request with copies of the first: ``app-0``, ``app-1`` and so on."""
    for path, name in leaves_of(seed.inputs):
        if path[-2:] != (_FIRST, "name"):
            continue
        list_path = path[:-2]
        if element := at(seed.inputs, (*list_path, 0)):  # None for a list inside another list
            copies = [copy.deepcopy(element) | {"name": f"{name}-{number}"} for number in range(length)]
            yield changed(seed, list_path, copies, space.bases)
