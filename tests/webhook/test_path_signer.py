"""Which secrets a replica recognizes without the API server."""

import pytest

from podlaw.webhook.path_signer import PathSigner, is_due

MINUTE = 60


@pytest.fixture(autouse=True)
def date(clock, monkeypatch):
    monkeypatch.setattr("time.time", clock.date)


def test_only_a_replica_with_the_same_key_recognizes_a_secret():
    secret = PathSigner(lambda: b"shared").make_secret()
    assert PathSigner(lambda: b"shared").is_valid(secret)
    assert not PathSigner(lambda: b"another").is_valid(secret)


@pytest.mark.parametrize("index", range(32))
def test_no_digit_can_be_changed(index):
    signer = PathSigner(lambda: b"shared")
    secret = signer.make_secret()
    digit = "e" if secret[index] == "f" else "f"
    assert not signer.is_valid(secret[:index] + digit + secret[index + 1 :])


@pytest.mark.parametrize(("minutes", "due", "valid"), [(9.5, False, True), (10.5, True, True), (11, True, False)])
def test_a_secret_expires_a_minute_after_it_is_due(clock, minutes, due, valid):
    signer = PathSigner(lambda: b"shared")
    secret = signer.make_secret()
    clock.advance(minutes * MINUTE)
    assert (is_due(secret), signer.is_valid(secret)) == (due, valid)


def test_a_new_key_signs_only_when_the_other_replicas_can_have_it(clock):
    keys = [b"old"]
    signer, behind = PathSigner(lambda: keys[-1]), PathSigner(lambda: b"old")
    keys.append(b"new")
    early = signer.make_secret()
    assert behind.is_valid(early)

    clock.advance(6 * MINUTE)
    assert signer.is_valid(early)
    assert PathSigner(lambda: b"new").is_valid(signer.make_secret())
    clock.advance(10 * MINUTE)
    assert not signer.is_valid(behind.make_secret())
