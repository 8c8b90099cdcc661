"""A JSON request cannot set a field twice, because the second value would replace the first."""

import json
import re

import pytest

from podlaw.messages.encoding import Json, decode
from podlaw.messages.requests.status import UnreadableError
from podlaw.v1 import policy_pb2 as pb
from tests.http_api.asking import call, provide

SERVICE = pb.DESCRIPTOR.services_by_name["PolicyService"]
POD = '{"metadata": {"name": "a"}, "spec": {"containers": [{"name": "a", "image": "a"}]}}'
RANGE = '{"metadata": {"name": "a"}, "spec": {"limits": [{"type": "Container", "max": {"cpu": 1}}]}}'
BOTH = f'{{"pod": {POD}, "limitRanges": [{RANGE}], "limit_ranges": []}}'


def requests_with_two_spellings(descriptor, template="%s"):
    """Yield a request for each field, at any depth, that has two spellings."""
    for field in descriptor.fields:
        if field.name != field.json_name:
            yield template % f'{{"{field.json_name}": null, "{field.name}": null}}'
        inner = field.message_type
        if inner and inner.GetOptions().map_entry:
            inner, value = inner.fields_by_name["value"].message_type, '{"a": %s}'
        else:
            value = "[%s]" if field.is_repeated else "%s"
        if inner and inner is not descriptor:
            yield from requests_with_two_spellings(inner, template % f'{{"{field.json_name}": {value}}}')


@pytest.mark.parametrize("method", list(SERVICE.methods), ids=lambda one: one.name)
def test_no_field_can_have_both_spellings(method):
    requests = list(requests_with_two_spellings(method.input_type))
    assert requests
    for request in requests:
        with pytest.raises(UnreadableError, match="are the same field"):
            decode(Json(request.encode()), getattr(pb, method.input_type.name)())


@pytest.mark.parametrize(
    ("data", "error"),
    [
        (BOTH, "limitRanges and limit_ranges are the same field: send only one"),
        ('{"limit_ranges": [], "limitRanges": []}', "limitRanges and limit_ranges are the same field"),
        (r'{"limitRanges": [], "limit\u005franges": []}', "limitRanges and limit_ranges are the same field"),
        ('{"node": {"fillIn": true, "fill_in": true}}', "node.fillIn and node.fill_in are the same field"),
        ('{"node": {"signal": "a", "signal": "a"}}', "duplicate key node.signal"),
        (r'{"node": {"memories": {"a": "1", "a": "2", "\u003a": "3"}}}', "duplicate key node.memories.a"),
        ('{"pod": {"text": "a", "text": "b"}}', "duplicate key pod.text"),
        ('{"pod": {"pod": {"spec": {}, "spec": {}}}}', "duplicate key spec"),
        (r'{"pod": {"pod": {"spec": {"nodeName": "a", "node\u005fname": "b"}}}}', "are the same field"),
        ('{"pod": {"pod": {"spec": {"nodeName": "a", "node_name"\n: "b"}}}}', "are the same field"),
        (f'{{"limitRanges": {{"items": [{RANGE}], "items": []}}}}', "limitRanges has the duplicate key items"),
        ('{"limitRanges": {"metadata": {"continue": "a", "continue": ""}, "items": []}}', "duplicate key continue"),
    ],
)
def test_the_error_names_the_field(data, error):
    with pytest.raises(UnreadableError, match=error):
        decode(Json(data.encode()), pb.EvaluateRequest())


def test_different_fields_and_entries_can_differ_in_spelling():
    requests = [{"limitRanges": [{"text": "a"}], "control_plane": "b"}, {"limit_ranges": [{"text": "c"}]}]
    batch = decode(Json(json.dumps({"requests": requests}).encode()), pb.BatchEvaluateRequest())
    assert batch == pb.BatchEvaluateRequest(
        requests=[{"limit_ranges": [{"text": "a"}], "control_plane": "b"}, {"limit_ranges": [{"text": "c"}]}]
    )


def test_the_keys_of_a_map_are_no_fields():
    labels = {"ownerReferences": "a", "owner_references": "b", "key": "c", "value": "d"}
    data = json.dumps({"pod": {"pod": {"metadata": {"labels": labels}}}}).encode()
    assert decode(Json(data), pb.EvaluateRequest()).pod.pod.metadata.labels == labels


def test_both_spellings_are_an_error_on_every_route(server):
    single = call(server.url, "Evaluate", BOTH.encode())
    batch = call(server.url, "BatchEvaluate", f'{{"requests": [{BOTH}]}}'.encode())
    assert single.status == batch.status == 400
    assert "requests[0].limitRanges and requests[0].limit_ranges are the same field" in batch.json["message"]
    assert provide(server.url, [BOTH])["items"] == [{"key": BOTH, "error": single.json["message"]}]


@pytest.mark.parametrize("method", ["Evaluate", "EvaluateManifests"])
@pytest.mark.parametrize(
    "node",
    [
        '{"node": {"metadata": {"name": "a", "name": "b"}}}',
        '{"pods": [{"metadata": {"name": "a", "name": "b"}}]}',
        '{"pods": {"items": [{"metadata": {"name": "a", "name": "b"}}]}}',
        '{"pods": [{"kind": "List", "items": [{"spec": {}}], "items": []}]}',
        r'{"pods": [{"text": "{\"items\": [{\"spec\": {}}], \"items\": []}"}]}',
        '{"summary": {"pods": [], "pods": []}}',
        '{"kubeletConfig": {"maxPods": 1, "maxPods": 2}}',
        '{"metrics": [{"kind": "PodMetricsList", "items": [], "items": []}]}',
    ],
)
def test_a_duplicate_key_in_an_object_is_an_error(server, method, node):
    files = json.dumps([{"name": "a", "text": json.dumps(json.loads(POD) | {"apiVersion": "v1", "kind": "Pod"})}])
    subject = f'"pod": {POD}' if method == "Evaluate" else f'"files": {files}'
    response = call(server.url, method, f'{{{subject}, "node": {node}}}'.encode())
    assert response.status == 400
    assert re.search("appears twice|duplicate key", response.json["message"])
