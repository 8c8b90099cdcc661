"""House rules, stored Pods and requests for the tests of ``check_as_new``."""

from podlaw.v1 import policy_pb2 as pb
from tests.builders import container, pod
from tests.conformance.logged_calls import exchange, text

ADMITTED, REJECTED, NOT_CHECKED = pb.ADMISSION_ADMITTED, pb.ADMISSION_REJECTED, pb.ADMISSION_NOT_CHECKED

POLICY = """
policy: house
version: 1.0.0
extends: kubernetes-resources >=0.1.0 <1.0.0
stages:
- {stage: beforeDefaults, after: defaulting, code: 422}
- {stage: houseRules, after: runtimeClassCheck, code: 403}
"""
CAPS = """
ruleset: caps
version: 1.0.0
stage: houseRules
for each: {container: pod.allContainers}
let:
  memory: container.limits["memory"] otherwise 0
  team: pod.labels["team"] otherwise ""
rules:
- name: memory
  when: memory > 8Gi
  deny: container {container.name} has a memory limit of {memory}, more than 8Gi
  except:
  - {when: 'team = "search"', until: 2999-01-01, owner: search team, reason: large index}
  - {when: 'team = "billing"', until: 2021-01-01, owner: billing team, reason: migration}
- name: ratio
  when: (amount(container.limits["cpu"]) / amount(container.requests["cpu"]) otherwise 0) > 4
  deny: container {container.name} may burst too much
- name: tag
  when: isLatest(container.image)
  deny: container {container.name} uses the latest image
- name: cpu
  "on": [CREATE, UPDATE/resize]
  when: (container.limits["cpu"] otherwise 0) > 7
  deny: container {container.name} may use more than 7 CPUs
- name: priority
  when: team = "batch" and memory > 4Gi and (priorityClass.value otherwise 0) > 100
  deny: an important batch Pod may have only 4Gi
"""
WRITTEN = """
ruleset: written
version: 1.0.0
stage: beforeDefaults
rules:
- name: own limit
  for each: {container: pod.containers}
  when: pod.labels["strict"] is present and container.limits["memory"] is absent
  deny: container {container.name} must set its own memory limit
"""
CLAIMS = """
ruleset: claims
version: 1.0.0
stage: houseRules
rules:
- name: size
  when: (persistentVolumeClaim.spec.resources.requests["storage"] otherwise 0) > 10Gi
  deny: the claim is larger than 10Gi
"""
FILES = {"policy.yaml": POLICY, "caps.yaml": CAPS, "written.yaml": WRITTEN, "claims.yaml": CLAIMS}
DEFAULTED = {"kubernetes.io/limit-ranger": "LimitRanger plugin set: memory limit for container app"}


def stored(*containers, labels=None, annotations=None, **spec):
    value = pod(*containers, nodeName="node-1", **spec)
    value["metadata"] |= {"uid": "1", "resourceVersion": "1", "labels": labels or {}, "annotations": annotations or {}}
    return value


def sized(memory, cpu="1", image="app:1", **others):
    amounts = {"requests": {"cpu": cpu, "memory": "512Mi"}, "limits": {"cpu": cpu, "memory": memory}}
    return stored(container(image=image, **amounts), **others)


def resize(old, new, form=text, **fields):
    options = {"facets": ["decision"], "without_house_values": True} | fields
    return pb.EvaluateRequest(
        operation=pb.OPERATION_UPDATE, subresource="resize", old_object=form(old), pod=form(new), **options
    )


def ask(policy, request):
    _, _, data = exchange(policy, request)
    return pb.EvaluateResponse.FromString(data)
