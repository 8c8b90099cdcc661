"""Compares what podlaw predicts for generated namespaces with what real controllers do.

Each namespace has up to four objects, often a LimitRange, and quotas close to what it needs. The test creates the
objects, updates each workload, scales it to the maximum of its autoscaler, and updates it again. podlaw is wrong if a
step fails earlier than it predicted, or if an object that it rejected is stored or gets a Pod.

The test also follows podlaw's advice, in three copies of each namespace:

- With the fixes and the quotas that one report asks for, everything must be created.
- With the alternatives, such as fewer replicas or a wider LimitRange, over up to six reports, all steps must succeed.
- With the fixes and the output of `podlaw quota -o yaml`, all steps must succeed, with all workloads updated at once.

Kubernetes' quota accounting has races, so a difference counts only if a second run shows it too. The test cuts the
controllers' back-off short, so it cannot check the warning that an update is slow. There are no kubelets or metrics, so
it marks Pods as ready and sets the replicas itself. It generates no CronJobs, Helm hooks, injected sidecars or custom
kinds.
"""
