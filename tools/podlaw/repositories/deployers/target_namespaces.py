"""Decides which objects a deployer moves to its target namespace.

Flux's ``targetNamespace`` applies to all objects, and Argo CD's ``destination.namespace`` to those that name none.
"""

from podlaw.manifests.units.subjects import Subject
from podlaw.repositories.deployers.gitops import Content, DeployedFolder


def may_lack_namespace(subject: Subject, content: Content) -> bool:
    """Whether the manifest of an object may name no namespace, so that reading has put it into that of its unit."""
    if not content.namespace and not content.is_chart:  # a chart may have written the assumed namespace itself
        return subject.has_guessed_namespace
    return subject.namespace == (content.namespace or "default")


def gets_target_namespace(subject: Subject, content: Content, target: DeployedFolder) -> bool:
    """Whether the deployer of a target decides the namespace of an object."""
    return bool(target.namespace) and (target.moves_all or may_lack_namespace(subject, content))


def moved_subjects(content: Content, target: DeployedFolder) -> list[Subject]:
    """Return the subjects that may be deployed into another namespace than they were checked in."""
    elsewhere = (subject for subject in content.subjects if subject.namespace != target.namespace)
    return [subject for subject in elsewhere if gets_target_namespace(subject, content, target)]
