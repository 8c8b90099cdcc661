"""`podlaw audit --ray` says at once why it cannot use an address."""

import socket

import pytest

from podlaw.audit.ray_address import check_address


@pytest.mark.parametrize(("scheme", "reason"), [("ray://", "Ray Client"), ("http://", "not HOST"), ("", "reached")])
def test_an_address_that_ray_cannot_use(podlaw, scheme, reason):
    with socket.socket() as head:
        head.bind(("127.0.0.1", 0))
        address = f"127.0.0.1:{head.getsockname()[1]}"
        ran = podlaw("audit", "-f", "examples/ratio-nine.yaml", "--ray", scheme + address)
        assert reason in ran.err
        assert "`ray job submit`" in ran.err
        assert ran.status == 2
        head.listen()
        check_address(address)
