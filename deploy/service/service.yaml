# The gRPC service. It needs no rights in the cluster, and connects to nothing.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: podlaw
spec:
  replicas: 2
  selector:
    matchLabels: {app: podlaw}
  template:
    metadata:
      labels: {app: podlaw}
    spec:
      automountServiceAccountToken: false
      containers:
      - name: podlaw
        image: podlaw
        args:
        - serve
        - --listen=0.0.0.0:50051
        - --http=0.0.0.0:8080
        - --insecure # the NetworkPolicy below says who may call; docs/deploy.md describes TLS and tokens
        - --workers=2
        - --delay=5
        ports:
        - {name: grpc, containerPort: 50051}
        - {name: http, containerPort: 8080}
        readinessProbe:
          httpGet: {path: /readyz, port: http}
        livenessProbe:
          httpGet: {path: /healthz, port: http}
          initialDelaySeconds: 10
        resources:
          requests: {cpu: 500m, memory: 256Mi}
          limits: {memory: 1Gi}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          runAsUser: 65532
          runAsGroup: 65532
          capabilities: {drop: [ALL]}
          seccompProfile: {type: RuntimeDefault}
---
# Without an address of its own: clients see all Pods, and take turns between them.
apiVersion: v1
kind: Service
metadata:
  name: podlaw
spec:
  clusterIP: None
  selector: {app: podlaw}
  ports:
  - {name: grpc, port: 50051, appProtocol: kubernetes.io/h2c}
  - {name: http, port: 8080}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: podlaw
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: podlaw}
---
# Only Pods of the same namespace may call.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: podlaw
spec:
  podSelector:
    matchLabels: {app: podlaw}
  policyTypes: [Ingress, Egress]
  ingress:
  - from:
    - podSelector: {}
    ports:
    - {port: grpc}
    - {port: http}
