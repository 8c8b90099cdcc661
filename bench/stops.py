"""Starts and stops servers under load, and counts the calls of a client with the recommended settings by their status.

One server keeps running. A second one is started and gets SIGTERM again and again, without a --delay. The client calls
both from the moment when the second one's port is open. The exit status is 1 if a call failed.
"""

import argparse
import asyncio
import sys
import tempfile
from collections import Counter
from contextlib import ExitStack
from pathlib import Path

import grpc

from bench.serving import free_address, is_listening, podlaw_server, running
from bench.workloads import ROOT, request_of, workload

CALLERS = 50
CALLS_BEFORE = 300


async def start_and_stop(other: str, service_config: str, *, is_cold: bool) -> Counter[str]:
    """Call a server and another that starts, serves and stops beside it; return the statuses."""
    address, request, statuses = free_address(), request_of(workload("w2")), Counter[str]()
    is_stopped = False

    async def call(channel: grpc.aio.Channel) -> None:
        evaluate = channel.unary_unary("/podlaw.v1.PolicyService/Evaluate")
        while not is_stopped:
            try:
                await evaluate(request, timeout=10)
                statuses["OK"] += 1
            except grpc.aio.AioRpcError as error:
                statuses[f"{error.code().name} ({error.details()})"] += 1

    with ExitStack() as stack:
        cache = [f"XDG_CACHE_HOME={stack.enter_context(tempfile.TemporaryDirectory())}"] if is_cold else []
        command = ("env", *cache, sys.executable, "-m", "podlaw", "serve", "--listen", address)
        server = stack.enter_context(running(command, lambda log: '"loading"' in log and is_listening(address)))
        options = [("grpc.service_config", service_config)]
        async with grpc.aio.insecure_channel(f"ipv4:{address},{other}", options) as channel:
            callers = asyncio.gather(*(call(channel) for _ in range(CALLERS)))
            await asyncio.to_thread(server.wait_until, lambda log: '"serving"' in log)
            enough = statuses.total() + CALLS_BEFORE
            while statuses.total() < enough and not callers.done():
                await asyncio.sleep(0.01)
            await asyncio.to_thread(stack.close)
            is_stopped = True
            await callers
    return statuses


def main() -> None:
    """Print the counts."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--stops", type=int, default=50, help="how often the second server starts and stops")
    parser.add_argument("--cold", action="store_true", help="start it without compiled rules, so that it loads longer")
    parser.add_argument("--service-config", type=Path, default=ROOT / "proto/podlaw/v1/service_config.json")
    options = parser.parse_args()
    other, statuses = free_address(), Counter[str]()
    with podlaw_server(other), asyncio.Runner() as runner:
        for _ in range(options.stops):
            statuses += runner.run(start_and_stop(other, options.service_config.read_text(), is_cold=options.cold))
    counts = ", ".join(f"{count} {name}" for name, count in statuses.items())
    sys.stdout.write(f"{options.stops} starts and stops: {counts}\n")
    sys.exit(statuses.keys() != {"OK"})


if __name__ == "__main__":
    main()
