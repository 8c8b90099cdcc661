"""Divides a repository into units, which are deployed on their own, and renders them with Helm and Kustomize."""
