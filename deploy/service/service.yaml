# Generated from deploy/chart by `make kustomizations`.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: podlaw
  labels:
    app.kubernetes.io/name: podlaw
    app.kubernetes.io/instance: "podlaw"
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
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: podlaw
  labels:
    app.kubernetes.io/name: podlaw
    app.kubernetes.io/instance: "podlaw"
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: podlaw}
---
# Without an address of its own: clients see all Pods, and take turns between them.
apiVersion: v1
kind: Service
metadata:
  name: podlaw
  labels:
    app.kubernetes.io/name: podlaw
    app.kubernetes.io/instance: "podlaw"
spec:
  clusterIP: None
  selector: {app: podlaw}
  ports:
  - {name: grpc, port: 50051, appProtocol: kubernetes.io/h2c}
  - {name: http, port: 8080}
---
# The gRPC service. It needs no rights in the cluster, and connects to nothing.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: podlaw
  labels:
    app.kubernetes.io/name: podlaw
    app.kubernetes.io/instance: "podlaw"
spec:
  replicas: 2
  selector:
    matchLabels: {app: podlaw}
  template:
    metadata:
      labels:
        app: podlaw
        app.kubernetes.io/name: podlaw
        app.kubernetes.io/instance: "podlaw"
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 45 # a stop takes up to 5 s of delay, 12 s for calls and 20 s for the decision log
      topologySpreadConstraints:
      - topologyKey: kubernetes.io/hostname
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway # two replicas on one node are better than one
        labelSelector:
          matchLabels: {app: podlaw}
        matchLabelKeys: [pod-template-hash] # the Pods that an update replaces do not count
      containers:
      - name: podlaw
        args:
        - serve
        - --listen=0.0.0.0:50051
        - --http=0.0.0.0:8080
        - --insecure # the NetworkPolicy says who may call; docs/deploy.md describes TLS and tokens
        - --workers=2
        - --delay=5
        image: podlaw:0.17.0
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 500m
            memory: 512Mi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          capabilities: {drop: [ALL]}
          seccompProfile: {type: RuntimeDefault}
        ports:
        - {name: grpc, containerPort: 50051}
        - {name: http, containerPort: 8080}
        readinessProbe:
          httpGet: {path: /readyz, port: http}
        livenessProbe:
          httpGet: {path: /healthz, port: http}
          initialDelaySeconds: 10
