"""Checks an update against the house rules for new objects, for the webhook and the service.

Start reading at :mod:`house_check`. It evaluates the object before and after the update as a new one, with the help of
:mod:`as_written`, :mod:`late_defaults` and :mod:`json_patch`. Then :mod:`regressions` compares the :mod:`violations`
of the two, and asks :mod:`risky_changes` which :mod:`changes` could make one worse.

The webhook calls this from :mod:`podlaw.webhook.house`, and ``Evaluate`` from :mod:`request_check`.
:mod:`as_new` yields the result as doubts.
"""
