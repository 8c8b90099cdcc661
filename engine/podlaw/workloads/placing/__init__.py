"""Checks whether the Pods of manifests fit on the Nodes. Start reading at :mod:`placement`.

Suppose that the files have the Nodes ``a`` and ``b``, a DaemonSet, a Deployment of three replicas, and one Pod of that
Deployment, which runs on ``a``.

1. :mod:`node_files` finds the Nodes, and :mod:`known_nodes` builds the state of each. The running Pod joins that of
   ``a``, under the name that :mod:`pod_identity` gives it.
2. :mod:`node_choice` begins with the DaemonSet, which :mod:`daemon_placement` puts on both Nodes, if
   :mod:`node_eligibility` allows them. One replica of the Deployment is its running Pod (:mod:`running_replicas`,
   :mod:`replica_placement`), and the other two fill ``a`` and then ``b`` (:mod:`rollout`, :mod:`node_filling`). They
   get what admission gave to that Pod (:mod:`admitted_template`). An autoscaler can add more (:mod:`autoscaled`).
3. For each of these tries, :mod:`node_trials` asks the rules. They see one new Pod at a time, so :mod:`node_room` adds
   up what the new Pods take together.
4. If the Deployment has been edited (:mod:`stored_templates`, :mod:`template_changes`), :mod:`rolling_update` checks
   that each step has room. It gets its numbers from :mod:`update_strategy` and :mod:`update_hosts`, and its words from
   :mod:`update_warnings`.
5. :mod:`shown_result` chooses the one result that the answer about the Deployment shows.

In large clusters, :mod:`daemon_placement`, :mod:`large_nodes` and :mod:`node_filling` save requests, as far as
:mod:`shortcuts` allows.

:mod:`left_out` names the settings of a Pod that none of this checks.

If the files have no Node, the only node is the one that the caller gives.
"""
