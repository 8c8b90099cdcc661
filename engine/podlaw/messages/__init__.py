"""Answers a call of ``Evaluate``: converts its message for the engine, and the engine's results to a response.

Start reading at :mod:`podlaw.messages.evaluation`, which takes the steps of a call in order.
In each of these groups, start with the first module:

- Reading a request: ``request``, ``objects``, ``typed``, ``plain_objects``, ``object_lists``, ``namespace_inputs``,
  ``node_state``, ``request_time``.
- Choosing the policy and the Kubernetes version: ``policy_selection``, ``cluster_versions``, ``nearest_version``,
  ``older_kubelet``, ``upgrade_start``.
- Warning about mistakes in the input: ``unread_input``, ``snake_case``, ``missing_pod``, ``suspect_constraints``,
  ``misspelt_constraints``, ``unknown_requests``.
- Deciding the outcome, and what is not checked: ``outcome``, ``undecided``, ``lost_reads``, ``field_reads``,
  ``withdrawal``.
- Allowing for injected containers: ``injected_sidecars``, ``placeholder_containers``.
- Writing the response: ``verdict``, ``findings``, ``facets``, ``filling``, ``fix_notes``, ``notes``, ``topics``,
  ``readable_amounts``, ``verdict_digest``.
- Reporting on a node: ``node_report``, ``node_results``, ``node_conclusions``, ``node_findings``, ``node_answers``,
  ``threshold_check``.
- Reporting on one Pod of a node: ``pod_results``, ``pod_fit``, ``pod_eviction``, ``pod_details``, ``node_selection``.
- Caching: ``response_cache``, ``response_key``, ``lone_pod``, ``node_objects``.
- Other conversions: ``encoding``, ``status``, ``description``, ``request_builder``.
"""

import _podlaw_moved  # noqa: F401 - keeps the old names of moved modules
