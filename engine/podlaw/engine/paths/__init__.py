"""Lets house rules read any field of a Pod or PVC by its *path*, as in `pod.spec.hostNetwork`.

Loading declares the fields whose paths are used, and rewrites the expressions:

    pod.spec.containers     becomes   pod.containers
    pod.spec.hostNetwork    becomes   pod.api__spec_hostNetwork, a new field with `path: spec.hostNetwork`

All later steps, such as the response cache and the masks of logs, therefore see only ordinary fields.

    declaring.py   rewrites a whole policy; start here
    finder.py      decides which names are steps of paths; that depends on types, so it is a checker
    schema.py      finds or declares the field for a path

``checker/path_values.py`` then adds Kubernetes' defaults to the values.
"""
