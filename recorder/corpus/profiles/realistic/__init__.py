"""Adds the fields that objects have in a real cluster to the inputs of the profiles.

A plain input has only the fields that the right answer reads, so it cannot show that a program reads another one.
Here every field is drawn by itself, in the range of the one that it could be taken for. The answer can change, because
Kubernetes is asked afterwards, but it must not depend on anything that docs/profiles.md leaves out.

If a faulty implementation passes because no case has the field that it mishandles, add that field in this package.
"""
