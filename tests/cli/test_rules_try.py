"""``podlaw rules try`` and ``podlaw rules vocabulary WORD``."""

import re

import pytest

FILES = "-f", "examples/limit-range.yaml", "examples/request-above-default-limit.yaml"
EACH = "--for-each", "container: pod.allContainers"


def test_a_value_is_that_after_defaults_also_in_a_rejected_pod(podlaw):
    expression = '[container.limits["cpu"] otherwise 0, container.requests["cpu"] otherwise 0]'
    ran = podlaw("rules", "try", expression, *EACH, *FILES)
    assert ran.out.splitlines()[1:] == ["  container app: [300m, 350m]  (list of quantity)"]
    assert ran.status == 0


@pytest.mark.parametrize(
    ("arguments", "line"),
    [
        (("qosClass",), '"Burstable"  (optional text)'),
        (('pod.labels["team"]',), "absent  (optional text)"),
        (("amount(350m) / amount(300m)",), "7/6, about 1.16666667  (optional exact)"),
        (("c.limits", "--for-each", "c in pod.containers where c.sidecar"), "no value: --for-each selects nothing"),
        (("container.requests[r] > 0", *EACH, "--for-each", "r=keys of container.requests"), "app, r cpu: true"),
    ],
)
def test_values_of_each_type(podlaw, arguments, line):
    ran = podlaw("rules", "try", *arguments, *FILES)
    assert line in ran.out
    assert ran.status == 0


@pytest.mark.parametrize(("function", "result"), [("max", "2Gi"), ("min", "1Gi")])
def test_the_error_for_max_and_min_says_what_to_write(podlaw, function, result):
    error = podlaw("rules", "try", f"{function}(1Gi, 2Gi)", *FILES).err
    ((of_two, of_list),) = re.findall("write `(.*)` or `(.*)`", error)
    for expression in (of_two.replace("a, b", "1Gi, 2Gi"), of_list.replace("list", "[1Gi, 2Gi]")):
        assert f"{result}  (" in podlaw("rules", "try", expression, *FILES).out


@pytest.mark.long
def test_house_defaults_count(podlaw):
    arguments = 'container.requests["memory"]', *EACH, "-f", "examples/nothing-declared.yaml"
    assert "app: 128Mi" in podlaw("rules", "try", *arguments, "--rules", "examples/house").out


@pytest.mark.long
def test_an_unreadable_quantity_gives_no_value(podlaw, tmp_path):
    pod = "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{resources: {limits: {cpu: 1GB}}}]}}"
    (tmp_path / "pod.yaml").write_text(pod)
    ran = podlaw("rules", "try", "pod.name", "-f", tmp_path / "pod.yaml")
    assert "is not a quantity" in ran.out
    assert ran.status == 2


@pytest.mark.parametrize(
    ("arguments", "error"),
    [
        (("container.limts", *EACH), "expression:1:11: a Container has no field `limts`\n    container.limts\n"),
        (('container.limits["cpu"] > 1', *EACH), "may be absent here"),
        (("container.name",), "name it in `for each` or `let`\nTo name each container, add: --for-each"),
        (("c", "--for-each", "c: pod.name"), "--for-each c:1:1: `pod.name` is a text, not a list"),
        (("1Gi * 90%",), "write `limit * 0.9`"),
        (("1 +",), "expression:1:4: a value was expected"),
    ],
)
def test_errors_are_those_of_check(podlaw, arguments, error):
    ran = podlaw("rules", "try", *arguments, *FILES)
    assert ran.out == ""
    assert ran.status == 1
    assert error in ran.err


def test_two_loops_need_two_names(podlaw):
    ran = podlaw("rules", "try", "container.name", *EACH, *EACH, *FILES)
    assert "names `container` twice" in ran.err
    assert ran.status == 2


def test_an_expression_needs_the_objects_that_it_reads(podlaw):
    assert podlaw("rules", "try", "pod.name") == (2, "", "podlaw: the expression reads `pod`: name manifests with -f\n")
    ran = podlaw("rules", "try", "persistentVolumeClaim.name", *FILES)
    assert "which the manifests do not have" in ran.err
    assert ran.status == 2


def test_the_vocabulary_is_searched_with_the_best_match_first(podlaw):
    ran = podlaw("rules", "vocabulary", "IMAGE")
    main, _, node = ran.out.partition("Only in the rules of node/")
    assert main.splitlines()[0] == "Container.image: text"
    assert ran.status == 0
    assert "isLatest(image: text): boolean" in main
    assert "DiskInfo.imageFs" in node
    assert "Container.limits" not in ran.out


def test_a_word_that_is_not_there_gets_a_hint(podlaw):
    assert podlaw("rules", "vocabulary", "imgae") == (1, "", "podlaw: no word matches 'imgae': did you mean `image`?\n")
