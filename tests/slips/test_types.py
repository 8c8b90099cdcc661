"""The table of types has each field that podlaw reads, and agrees with a real API server."""

import pytest

from podlaw.manifests.objects.kinds import shipped_kinds
from podlaw.manifests.problems.undecodable import undecodable
from podlaw.manifests.units.subjects import Subject
from tests.slips.read_fields import admitted_fields, field_of, leads_to, paths_in, read_fields, typed_fields
from tests.slips.slips import SCENES, is_undecodable, slips_of


def slips_of_values():
    for scene in SCENES:
        yield from (slip for slip in slips_of(scene) if slip.steps and slip.is_in_built_in_object)


def is_found(slip):
    subject = Subject(slip.valid_document["kind"], slip.document(), "", "")
    return any(undecodable(subject, shipped_kinds()))


def test_each_field_that_is_read_is_checked():
    checked = admitted_fields() | typed_fields()
    unchecked = sorted(field for field in read_fields() - checked if not leads_to(field, checked))
    assert not unchecked, "add these to `types` in rules/kinds.yaml"


@pytest.mark.parametrize(
    "source",
    [
        pytest.param('text_at(pod, "spec", "schedulerName")', id="arguments"),
        pytest.param('_SCHEDULER = ("spec", "schedulerName")', id="a constant"),
    ],
)
def test_a_new_field_in_the_code_counts_as_unchecked(source):
    (path,) = paths_in(source)
    assert not leads_to(("", path), admitted_fields() | typed_fields())


def test_each_type_was_tried_on_an_api_server():
    tried = {field_of(slip) for slip in slips_of_values() if is_undecodable(slip)}
    tried |= {("", path) for _, path in tried}
    assert not sorted(typed_fields() - tried), "add these to scenes.yaml, and renew undecodable.txt"


def test_nothing_is_rejected_that_the_api_server_decodes():
    assert not [str(slip) for slip in slips_of_values() if not is_undecodable(slip) and is_found(slip)]


def test_each_wrong_type_in_a_field_of_the_table_is_found():
    # An empty text has the right type, although it is no valid time.
    wrong_types = [slip for slip in slips_of_values() if is_undecodable(slip) and slip.name != "empty"]
    missed = {field_of(slip) for slip in wrong_types if not is_found(slip)}
    assert not [(kind, path) for kind, path in missed if {(kind, path), ("", path)} & typed_fields()]
