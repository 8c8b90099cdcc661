"""The summary of a field error is a sentence for people."""

from podlaw.engine.runtime.finding_effects import plain_text


def test_an_error_names_its_field_only_if_it_has_one():
    assert plain_text("spec", "FieldValueForbidden", "no resize") == "spec is forbidden: no resize"
    assert plain_text("[]", "FieldValueForbidden", "no resize") == "no resize"
