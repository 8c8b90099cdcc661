"""Adds what a request can ask for beside the verdict: a fix, and the outcome for each order of the LimitRanges."""

from podlaw.analysis.orders import order_finding, try_orders
from podlaw.engine import Request
from podlaw.engine.verdict import Verdict
from podlaw.evaluation.state import Call
from podlaw.messages.responses.findings import add_changes, finding_message
from podlaw.messages.responses.verdict import orders_message, write_verdict
from podlaw.v1 import policy_pb2 as pb


def add_advice(call: Call, request: Request, verdict: Verdict | None, response: pb.EvaluateResponse) -> None:
    """Complete a response that has the ``verdict`` on ``request``, if there is one."""
    orders = None
    if call.message.orders:
        orders = try_orders(call.policy, request, call.is_cancelled)
        response.orders.CopyFrom(orders_message(orders))
    if verdict is None or not call.message.advice:
        return

    if verdict.is_rejected:
        from podlaw.analysis.fixes import find_fix

        fix = find_fix(call.policy, request, verdict, call.is_cancelled)
        add_changes(response.verdict.findings, fix)
        if call.message.advice_verdicts and fix.after_changes is not None:
            write_verdict(fix.after_changes, call.message, response.after_changes)
        if call.message.advice_verdicts and fix.alternative.verdict is not None:
            write_verdict(fix.alternative.verdict, call.message, response.without_cuts)
    if warning := order_finding(call.policy, request, verdict, orders, call.is_cancelled):
        response.verdict.findings.append(finding_message(warning))
