"""Runs Helm and Kustomize, and traces each rendered field to its file. Start at :mod:`.rendering`."""
