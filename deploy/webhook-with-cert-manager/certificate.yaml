# Generated from deploy/chart by `make kustomizations`.
# cert-manager renews this certificate, and enters its authority as caBundle.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: podlaw-webhook
  namespace: podlaw
  labels:
    app.kubernetes.io/name: podlaw
    app.kubernetes.io/instance: "podlaw"
spec:
  secretName: podlaw-webhook-tls
  dnsNames: [podlaw-webhook.podlaw.svc]
  issuerRef: {name: podlaw-webhook}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: podlaw-webhook
  namespace: podlaw
  labels:
    app.kubernetes.io/name: podlaw
    app.kubernetes.io/instance: "podlaw"
spec:
  selfSigned: {}
