"""Makes the *seeds* of the search for a counter-example: the requests that it starts from.

Most seeds are the examples of the changed rules. These seldom cover what the change is about, so they are also
rearranged. If a rule now checks init containers too, for example, a container of an example is tried as one.
"""

import copy
from collections.abc import Iterator, Sequence
from itertools import permutations, product

from podlaw.authoring.boundaries import list_field_slots
from podlaw.authoring.example_inputs import given_inputs
from podlaw.authoring.request_values import Steps, changed, leaves_of
from podlaw.authoring.search_space import MAX_FACTOR, SearchSpace
from podlaw.engine.syntax.rule_tree import Rule
from podlaw.engine.values.minors import covers
from podlaw.engine.verdict import Request
from podlaw.manifests.json_path import at


def list_seeds(space: SearchSpace, minor: str) -> Iterator[Request]:
    """Yield the examples of the rules for a minor version, then requests with almost nothing in them."""
    default_operation = space.operations[0]
    for source in space.seed_rules:
        rule = source.rule
        if covers(rule.since, rule.until, minor):
            default_operation = (rule.on or space.operations)[0]
            yield from _convert_examples(space, rule, minor, default_operation)

    operation, _, subresource = default_operation.partition("/")
    for slot in list_field_slots(space):
        # Setting a field and removing it again leaves just the objects around it.
        with_field = changed(Request({}, minor, operation, subresource), slot.steps, slot.values[0], space.bases)
        yield changed(with_field, slot.steps, None, space.bases)


def _convert_examples(space: SearchSpace, rule: Rule, minor: str, default_operation: str) -> Iterator[Request]:
    for example in rule.examples:
        if example.kubernetes not in ("", minor) or not covers(example.since, example.until, minor):
            continue
        inputs, problem = given_inputs(space.fact_schema, example.given)
        if problem is None:
            operation, _, subresource = (example.on or default_operation).partition("/")
            yield Request(inputs, minor, operation, subresource, example.question)


def transplant_elements(space: SearchSpace, seeds: Sequence[Request]) -> Iterator[Request]:
    """Yield each request with an element of another in a similar list: its container as init container, say."""
    for source, target in _find_similar_lists(space):
        base = space.bases.get(".".join((*source, "0")), {})
        for donor, seed in product(seeds, seeds):
            element = at(donor.inputs, (*source, 0))
            if isinstance(element, dict):
                without_base = {key: value for key, value in element.items() if value != base.get(key)}
                yield changed(seed, (*target, "0"), without_base, space.bases)


def _find_similar_lists(space: SearchSpace) -> Iterator[tuple[Steps, Steps]]:
    """Yield the paths of two lists in an input that the rules read, and that have the same type."""
    for name, declared in space.fact_schema.inputs.items():
        if name in space.words and declared.type.kind:
            fields = space.fact_schema.kinds[declared.type.name].fields.values()
            lists = [field for field in fields if field.name in space.words and field.path and field.type.of]
            for source, target in permutations(lists, 2):
                if source.type == target.type:
                    yield (name, *source.path), (name, *target.path)


def copy_between_resources(space: SearchSpace, seeds: Sequence[Request]) -> Iterator[Request]:
    """Yield each request with the amounts of one resource copied to another that the rules name."""
    resources = [text for text in space.texts if text in space.fact_schema.unit_of]
    for seed, (source, target) in product(seeds, permutations(resources, 2)):
        request = seed
        for steps, value in leaves_of(seed.inputs, ()):
            if steps[-1:] == (source,):
                request = changed(request, (*steps[:-1], target), value, space.bases)
        yield request


def lengthen_lists(space: SearchSpace, seeds: Sequence[Request]) -> Iterator[Request]:
    """If the rules count, yield each request with as many elements in a list as they compare with, and one more."""
    if not space.is_counting:
        return
    bounds = {int(amount.exact) for amount in space.amounts if 0 < amount.exact <= MAX_FACTOR}
    lengths = sorted(bounds | {bound + 1 for bound in bounds})

    for seed, length in product(seeds, lengths):
        yield from _repeat_first_elements(space, seed, length)


def _repeat_first_elements(space: SearchSpace, seed: Request, length: int) -> Iterator[Request]:
    """For each list of named objects, yield the request with copies of the first: ``app-0``, ``app-1`` and so on."""
    for steps, name in leaves_of(seed.inputs, ()):
        if steps[-2:] != ("0", "name"):
            continue
        list_path = steps[:-2]
        if element := at(seed.inputs, (*list_path, 0)):
            copies = [copy.deepcopy(element) | {"name": f"{name}-{number}"} for number in range(length)]
            yield changed(seed, list_path, copies, space.bases)
