"""Placeholders that a script replaces are neither rejected nor ticked; slips stay rejections."""

import pytest
import yaml

from tests.builders import claim, container, deployment, manifest, quota
from tests.repositories.manifests import words

FORMS = ["APP_SIZE_PLACEHOLDER", "__NAME__", "<your-size>", "%NAME%", "@NAME@", "CHANGE_ME", "CHANGEME"]
OBJECTS = {
    "name": lambda text: deployment(name=text),
    "part of a name": lambda text: deployment(name=f"web-{text}-a"),
    "container": lambda text: deployment(container() | {"name": text}),
    "memory": lambda text: deployment(container(limits={"memory": text})),
    "storage": lambda text: claim() | {"spec": claim()["spec"] | {"resources": {"requests": {"storage": text}}}},
    "count": lambda text: deployment(replicas=text),
}


def evaluated(repository, *objects):
    return repository({"all.yaml": yaml.dump_all([*objects, deployment(name="other"), quota({"pods": "9"})])})


@pytest.mark.parametrize(
    ("field", "status"),
    [("name", 0), ("part of a name", 0), ("container", 0), ("memory", 1), ("storage", 1), ("count", 1)],
)
def test_a_placeholder_is_not_checked(repository, field, status):
    build = OBJECTS[field]
    ran = evaluated(repository, *(with_suffix(build(text), number) for number, text in enumerate(FORMS)))
    assert f" {len(FORMS)} not checked, 1 admitted" in words(ran)
    assert ran.status == status, ran.out


def with_suffix(value, number):
    return value | {"metadata": value["metadata"] | {"name": f"{value['metadata']['name']}-{number}"}}


@pytest.mark.parametrize(
    ("field", "text", "cause"),
    [
        ("name", "My_App", "must be a DNS name"),
        ("name", "WEB", "must be a DNS name"),
        ("memory", "1GB", "is not a quantity"),
        ("memory", "1_GB", "is not a quantity"),
        ("memory", "<no value>", "is not a quantity"),
    ],
)
def test_a_slip_is_rejected(repository, field, text, cause):
    ran = evaluated(repository, OBJECTS[field](text))
    assert cause in words(ran)
    assert ran.status == 1


def test_a_placeholder_in_a_name_hides_no_other_fault(repository):
    wrong = deployment(container(requests={"cpu": "2"}, limits={"cpu": "1"}), name="APP_NAME")
    ran = evaluated(repository, wrong)
    assert "more than its limit of 1" in words(ran)
    assert ran.status == 1


def test_an_unreadable_amount_is_shown(repository):
    text = words(evaluated(repository, OBJECTS["storage"]("plenty")))
    assert '"plenty"' in text
    assert "regular expression" not in text


@pytest.mark.parametrize("field", ["parallelism", "completions"])
@pytest.mark.parametrize(("count", "is_open"), [("NUM_NODES", True), (3, False)])
def test_a_placeholder_as_a_count_gets_no_tick_without_a_quota(repository, field, count, is_open):
    template = {"spec": {"containers": [container()], "restartPolicy": "Never"}}
    objects = manifest("Job", "once", "batch/v1", spec={field: count, "template": template}), deployment(replicas=count)
    text = words(repository({"all.yaml": yaml.dump_all(objects)}))
    assert ("NUM_NODES is not a number" in text) == is_open, text
    assert ("? 2 not checked" in text) == is_open, text
