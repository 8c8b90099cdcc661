about: A Pod.
kind: Pod
