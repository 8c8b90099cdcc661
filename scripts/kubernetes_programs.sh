#!/usr/bin/env bash
# Prints a folder with etcd, kube-apiserver, kube-controller-manager, kube-scheduler, kubectl, helm and kustomize.
# The first call gets them from conda-forge. recorder/api_server.sh builds the API server of other versions.
set -euo pipefail

kubernetes=1.34.3
exec "$(dirname -- "$0")/conda_forge.sh" "kubernetes-server=$kubernetes" "kubernetes-client=$kubernetes" \
    etcd=3.4.16 kubernetes-helm=4.2.0 kustomize=5.8.1
