"""Compares what podlaw foresees for generated namespaces with what real controllers do: see tests/README.md."""
