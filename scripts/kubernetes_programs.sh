#!/usr/bin/env bash
# kubernetes_programs.sh [MINOR [kubelet]]: prints a folder with etcd, kube-apiserver, kube-controller-manager, kube-scheduler,
# kubectl, helm and kustomize. The first call gets them from conda-forge. With a version, such as 1.38, Go builds those of Kubernetes.
set -euo pipefail

here=$(dirname -- "$0")
kubernetes=1.34.3
packaged=$("$here/conda_forge.sh" "kubernetes-server=$kubernetes" "kubernetes-client=$kubernetes" \
    etcd=3.4.16 kubernetes-helm=4.2.0 kustomize=5.8.1)
if (($# == 0)); then
    echo "$packaged"
    exit
fi
built=$("$here/../recorder/api_server.sh" "$@")
ln -sf -- "$packaged/helm" "$packaged/kustomize" "$built"
echo "$built"
