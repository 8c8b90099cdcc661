"""Errors and hints about paths, and that their advice works as printed."""

import re

import pytest

from podlaw.cli.commands.check import hints_about
from podlaw.engine import Policy, Request
from podlaw.engine.syntax.rule_files import rule_files
from podlaw.server.policy_versions import Version, contents_of
from tests.paths.houses import MANIFEST, house, inputs_with, problems_in, rejections, rule, rule_set
from tests.rule_folders import write

pytestmark = pytest.mark.long

ERRORS = {
    "pod.spec.terminationGracePeriod > 1": "did you mean `terminationGracePeriodSeconds`?",
    "pod.hostNetwork": "did you mean `spec.hostNetwork`?",
    "pod.spce.hostNetwork": "did you mean `spec`?",
    "pod.spec.runAsUser = 0": "did you mean `securityContext.runAsUser`?",
    "pod.spec.labels is empty": "write `metadata.labels` in place of `spec.labels`",
    "pod.spec.securityContext.privileged": "each container has its own: `container.securityContext.privileged`",
    "pod.spec.template.spec.hostNetwork": "its path has `spec` only once",
    "c.securityContext.priviliged": "did you mean `privileged`?",
    "c.securityContext.privileged": "write `c.securityContext.privileged otherwise false`",
    "c.readinessProbe.httpGet.port = 22": 'write `(c.readinessProbe.httpGet.port otherwise "") = "22"`',
    "c.resources.limits.memory > 1Gi": '`(c.resources.limits["memory"] otherwise 0)`',
    "c.resources is absent": "as in `c.resources.limits`",
    "c.livenessProbe is present and c.startupProbe is present and c.livenessProbe = c.startupProbe": "its fields",
    "pod.spec.dnsPolicy is absent": 'Kubernetes sets it to "ClusterFirst" by default',
    "c.imagePullPolicy is present": "write `c.imagePullPolicy is not empty`",
    "c.imagePullPolicy is not present": "write `c.imagePullPolicy is empty`",
    "namespace.metadata.labels is empty": "write `namespace.labels`",
    "spec.hostPID": "`pod.spec` or `persistentVolumeClaim.spec`",
    "pod.spec.containers[0].stdin": "write `item(pod.spec.containers, 0)`",
    'metadata.name = "db"': "`pod.metadata` or `persistentVolumeClaim.metadata`",
    'pvc.spec.volumeMode = "Block"': "`persistentVolumeClaim`",
    'claim.spec.volumeMode = "Block"': "`persistentVolumeClaim`",
    'pod.spec.containers[*].image = "a"': "`any one in pod.spec.containers where ...`",
}
HINTS = {
    "pod.spec.tolerations is not empty": "the cluster can add to `pod.spec.tolerations`",
    "size(c.volumeMounts) > 1": "the cluster can add to `c.volumeMounts`",
    'c.imagePullPolicy = "Always"': "the cluster can add to `c.imagePullPolicy`",
    "pod.spec.securityContext is absent": "the cluster can add to `pod.spec.securityContext`",
    'pod.spec.restartPolicy = "never"': "`never` is not a restart policy",
    'pod.status.qosClass = "Guaranteed"': "`pod.status.qosClass` is empty on creation",
    'pod.status.podIP = "10.0.0.1"': "`pod.status.podIP` is empty on creation",
    "any v in pod.volumes where (v.emptyDir.sizeLimit otherwise 0) > 20": "`20` has no unit",
}
WITHOUT_HINTS = ["pod.spec.securityContext.runAsNonRoot otherwise false", "pod.spec.hostPID", "size(pod.volumes) > 1"]


def one_file_each(parent, conditions):
    files = {f"{n:02}.yaml": rule_set(rule(when), name=f"set-{n}") for n, when in enumerate(conditions)}
    return write(parent / "house", {"policy.yaml": MANIFEST, **files})


def test_an_error_says_what_to_write(tmp_path):
    problems = problems_in(one_file_each(tmp_path, ERRORS))
    for problem, advice in zip(problems, ERRORS.values(), strict=True):
        assert advice in problem.hint


def test_hints(tmp_path):
    hints = hints_about(Policy.load(one_file_each(tmp_path, [*HINTS, *WITHOUT_HINTS])))
    for hint, message in zip(hints, HINTS.values(), strict=True):
        assert message in hint.message


@pytest.mark.parametrize("product", ["cpu * 6Gi", "6Gi * cpu"])
def test_the_advice_for_memory_per_core(tmp_path, product):
    def with_product(text):
        lets = {"cpu": 'c.requests["cpu"] otherwise 0', "memory": 'c.requests["memory"] otherwise 0'}
        return house(tmp_path, rule(f"memory > {text}", c="pod.containers") | {"let": lets})

    (problem,) = problems_in(with_product(product))
    policy = Policy.load(with_product(problem.hint.split("`")[1]))
    assert rejections(policy, inputs_with({"resources": {"requests": {"cpu": "250m", "memory": "1537Mi"}}})) == [
        "wrong"
    ]
    assert rejections(policy, inputs_with({"resources": {"requests": {"cpu": "250m", "memory": "1536Mi"}}})) == []


def security(**fields):
    return {"securityContext": fields}


UNCONFINED = security(seccompProfile={"type": "Unconfined"})
# A condition, the part that the advice replaces, an object that must be rejected, and one that must not.
MEANINGS = [
    ("{}", "c.securityContext.allowPrivilegeEscalation", {}, {"c": security(allowPrivilegeEscalation=False)}),
    ("{}", "pod.spec.automountServiceAccountToken", {}, {"spec": {"automountServiceAccountToken": False}}),
    ("{}", "hostUsers", {}, {"spec": {"hostUsers": False}}),
    ("{}", "c.securityContext.privileged", {"c": security(privileged=True)}, {}),
    ('{} = "Default"', "c.securityContext.procMount", {}, {"c": security(procMount="Unmasked")}),
    ("not {}", "c.securityContext.runAsNonRoot", {}, {"spec": security(runAsNonRoot=True)}),
    ("{} = 0", "c.securityContext.runAsUser", {"spec": security(runAsUser=0)}, {"spec": security(runAsUser=1000)}),
    (
        '{} = "Unconfined"',
        "c.securityContext.seccompProfile.type",
        {"spec": UNCONFINED},
        {"spec": UNCONFINED, "c": security(seccompProfile={"type": "RuntimeDefault"})},
    ),
    ("{} is present", 'c.env["B"]', {"c": {"env": [{"name": "A"}, {"name": "B"}]}}, {"c": {"env": [{"name": "A"}]}}),
]


def test_advice_keeps_the_meaning_that_a_field_has_in_kubernetes(tmp_path):
    conditions, parts, wrong_objects, right_objects = zip(*MEANINGS, strict=True)

    def house_with(texts):
        rules = [rule(conditions[number].format(text), f"r{number}") for number, text in enumerate(texts)]
        rules[parts.index("hostUsers")]["let"] = {"hostUsers": "pod.spec.hostUsers"}
        return house(tmp_path, *rules)

    advice = [re.search("write `(.*?)`", problem.hint)[1] for problem in problems_in(house_with(parts))]
    policy = Policy.load(house_with(advice))
    for number, text in enumerate(advice):
        assert f"r{number}" in rejections(policy, inputs_with(**wrong_objects[number])), text
        assert f"r{number}" not in rejections(policy, inputs_with(**right_objects[number])), text
    assert len(advice) == len(MEANINGS)


def follow_advice(folder, problem):
    facts, files, expression = re.fullmatch("add `(.*)` to (.*), and write `(.*)`", problem.hint).groups()
    file = folder.parent / problem.file
    file.write_text(file.read_text().replace(problem.written, expression))
    write(folder, dict.fromkeys(re.findall(r"\S+\.yaml", files), facts))


def in_subpolicy(parent, subfolder, when, spec):
    """Return a folder whose rule has an example with the ``spec``, and one without it."""

    def given(fields):
        pod = inputs_with(spec=fields)["pod"]
        return {"pod": pod} if subfolder == "node" else {"template": {"object": pod}}

    examples = [{"given": given(spec), "warns": ["found"]}, {"given": given({}), "silent": True}]
    own = {"name": "own", "when": when, "warn": "found", "examples": examples}
    text = rule_set(own, stage="totals" if subfolder == "node" else "apply")
    return write(parent / "house", {"policy.yaml": MANIFEST.partition("stages")[0], f"{subfolder}/own.yaml": text})


@pytest.mark.parametrize(
    ("subfolder", "when", "spec"),
    [
        ("node", 'pod.spec.dnsPolicy != "ClusterFirst"', {"dnsPolicy": "Default"}),
        ("node", "size(pod.spec.hostAliases) > 0", {"hostAliases": [{"ip": "10.0.0.1"}]}),
        (
            "node",
            'any v in pod.volumes where (v.configMap.name otherwise "") = "a"',
            {"volumes": [{"name": "v", "configMap": {"name": "a"}}]},
        ),
        ("namespace", "any o in objects where any t in o.templates where t.spec.hostPID", {"hostPID": True}),
    ],
)
def test_a_subpolicy_shows_the_declaration(podlaw, tmp_path, subfolder, when, spec):
    folder = in_subpolicy(tmp_path, subfolder, when, spec)
    (problem,) = problems_in(folder)
    follow_advice(folder, problem)
    ran = podlaw("rules", "check", folder)
    assert ran.status == 0, ran.out


def test_the_place_of_a_fact_does_not_hide_a_field_in_silence(podlaw, tmp_path):
    when = (
        'any v in pod.volumes where (v.hostPath.path otherwise "") = "/data" or (v.configMap.path otherwise "") = "x"'
    )
    folder = in_subpolicy(tmp_path, "node", when, {"volumes": [{"name": "v", "hostPath": {"path": "/data"}}]})
    (hint,) = hints_about(Policy.load(folder))
    follow_advice(folder, hint)
    ran = podlaw("rules", "check", folder)
    assert ran.status == 0, ran.out
    assert "hint" not in ran.out


def test_a_replacement_that_the_rules_about_nodes_share(tmp_path):
    body = 'if pod.spec.hostPID then "Guaranteed" else pod.computedClass'
    definition = f"  computedClass:\n    about: Ours.\n    given: {{pod: Pod}}\n    is: {body}\n"
    text = f"ruleset: own\nversion: 1.0.0\nreplace:\n{definition}"
    folder = write(tmp_path / "house", {"policy.yaml": MANIFEST.partition("stages")[0], "own.yaml": text})
    (problem,) = problems_in(folder)
    follow_advice(folder, problem)
    verdict = Policy.load(folder).evaluate(Request(inputs_with(spec={"hostPID": True})))
    assert verdict.conclusions["qosClass"] == "Guaranteed"


@pytest.mark.parametrize(("when", "count"), [("pod.hostPID is present", 1), ('pod.name = "db"', 0)])
def test_loading_warns_about_a_field_without_a_path_if_a_rule_reads_it(podlaw, tmp_path, when, count):
    facts = "facts: 1\nkinds:\n  Pod:\n    fields:\n      hostPID: {type: optional boolean, about: Ours.}\n"
    folder = house(tmp_path, rule(when), files={"facts.yaml": facts})
    write(tmp_path, {"pod.yaml": str(inputs_with()["pod"])})
    ran = podlaw("evaluate", "--strict", "--rules", folder, "-f", tmp_path / "pod.yaml")
    assert ran.err.count("house/facts.yaml:5:7: a rule reads `hostPID`") == count
    contents = contents_of(folder, Version(rule_files(folder), Policy.load(folder)))
    assert len(contents.warnings["field without path"]) == count
    assert ran.status == 0, ran.out
