"""Compares podlaw's answers about generated Flux repositories with what the real Flux builds from them.

`flux build kustomization --dry-run` gives the objects of each cluster, and podlaw evaluates them as one flat file. That
is the truth. In the repository itself, podlaw may then admit a workload only if every cluster that gets it admits it,
and reject it only if one of them rejects it. So that doubt cannot win, at most a fifth may be "not checked".

No controller runs, so variables, Helm releases, other sources and remote clusters are not covered.
"""
