# Valid inputs. A scene has `files`, each a text or a list of documents; the names of those that get `slips`;
# and the `entry points` that read them, the main one first.
parts:
  small: &small {name: app, image: "example.com/app:1", resources: {requests: {cpu: 200m}, limits: {memory: 512Mi}}}
  selector: &selector {matchLabels: {app: web}}
  template: &template {metadata: {labels: {app: web}}, spec: {containers: [*small]}}
  bare: &bare {spec: {restartPolicy: Never, containers: [{name: app, image: "example.com/app:1"}]}}
  labelled: &labelled {metadata: {labels: {app: web}}, spec: {containers: [{name: app, image: "example.com/app:1"}]}}
  meta: &meta {name: web, namespace: shop}
  range: &range
    apiVersion: v1
    kind: LimitRange
    metadata: {name: bounds, namespace: shop}
    spec:
      limits:
      - {type: Container, default: {cpu: 500m, memory: 512Mi}, defaultRequest: {cpu: 200m}, max: {memory: 2Gi}, min: {cpu: 10m}, maxLimitRequestRatio: {cpu: 10}}
      - {type: PersistentVolumeClaim, max: {storage: 50Gi}}
  quota: &quota {apiVersion: v1, kind: ResourceQuota, metadata: {name: compute, namespace: shop}, spec: {hard: {requests.cpu: 20, pods: 50}}}
  tight: &tight
    apiVersion: v1
    kind: LimitRange
    metadata: {name: tight, namespace: shop}
    spec: {limits: [{type: Container, min: {cpu: 250m}, default: {cpu: 500m}}]}
  deployment: &deployment
    {apiVersion: apps/v1, kind: Deployment, metadata: *meta, spec: {replicas: 2, selector: *selector, template: *template}}
  pod: &pod {apiVersion: v1, kind: Pod, metadata: {name: new, namespace: shop}, spec: {containers: [*small]}}
  around: &around {limits.yaml: [*range, *quota], tight.yaml: [*tight]}
  entry points: &entry-points
  - evaluate -f app.yaml limits.yaml
  - evaluate -o json -f app.yaml limits.yaml
  - evaluate --diff -f app.yaml tight.yaml
  - explain -f app.yaml limits.yaml
  - quota -f app.yaml limits.yaml --nodes 3
  - audit --processes 1 -f app.yaml limits.yaml
  - EvaluateManifests app.yaml limits.yaml
  node: &node
    apiVersion: v1
    kind: Node
    metadata: {name: node-1, labels: {pool: main}}
    spec: {unschedulable: false, taints: [{key: team, value: shop, effect: PreferNoSchedule}]}
    status:
      capacity: {cpu: 4, memory: 4Gi, pods: 110}
      allocatable: {cpu: 3, memory: 3Gi, pods: 110}
      conditions: [{type: Ready, status: "True"}, {type: MemoryPressure, status: "False"}]
      nodeInfo: {kubeletVersion: v1.35.4, operatingSystem: linux}
  running: &running
    apiVersion: v1
    kind: Pod
    metadata:
      name: web-5d9c7b6f4-abcde
      namespace: shop
      uid: uid-a
      creationTimestamp: "2026-12-01T09:00:00Z"
      labels: {app: web, pod-template-hash: 5d9c7b6f4}
      ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-5d9c7b6f4, uid: uid-rs, controller: true}]
    spec: {nodeName: node-1, priority: 0, containers: [*small]}
    status: {phase: Running, qosClass: Burstable, conditions: [{type: Ready, status: "True"}]}
  summary: &summary
    node:
      nodeName: node-1
      memory: {time: "2026-12-01T10:00:00Z", availableBytes: 90000000, workingSetBytes: 4204967296}
      systemContainers: [{name: pods, memory: {availableBytes: 1333788672, workingSetBytes: 1992294400}}]
      fs: &disk {availableBytes: 64424509440, capacityBytes: 107374182400, inodesFree: 6000000, inodes: 6553600}
      runtime: {imageFs: *disk}
    pods:
    - podRef: {namespace: shop, name: web-5d9c7b6f4-abcde, uid: uid-a}
      memory: {workingSetBytes: 429145600}
      ephemeral-storage: {usedBytes: 1000000}
      containers: [{name: app, rootfs: {usedBytes: 900000}, logs: {usedBytes: 100000}}]
      volume: [{name: tmp, usedBytes: 0}]
  kubelet: &kubelet
    apiVersion: kubelet.config.k8s.io/v1beta1
    kind: KubeletConfiguration
    evictionHard: {memory.available: 100Mi, nodefs.available: 10%}
    evictionSoft: {memory.available: 300Mi}
    evictionSoftGracePeriod: {memory.available: 30s}
    evictionMaxPodGracePeriod: 60
    kubeReserved: {memory: 1Gi}
    enforceNodeAllocatable: [pods]
    cpuManagerPolicy: none
    featureGates: {MemoryQoS: false}
    memorySwap: {swapBehavior: NoSwap}
  on node: &on-node {app.yaml: [*pod], node.yaml: [*node], pods.yaml: [*running], summary.yaml: [*summary], kubelet.yaml: [*kubelet]}
  git: &git "[remote \"origin\"]\n\turl = https://git.example/shop/deploy.git\n"

scenes:
  pod:
    slips: [app.yaml]
    entry points:
    - evaluate -f app.yaml limits.yaml
    - evaluate -o json -f app.yaml limits.yaml
    - evaluate --diff -f app.yaml tight.yaml
    - explain -f app.yaml limits.yaml
    - quota -f app.yaml limits.yaml
    - audit --processes 1 -f app.yaml limits.yaml
    - EvaluateManifests app.yaml limits.yaml
    - Evaluate pod=app.yaml limit_ranges=range.yaml
    files:
      <<: *around
      range.yaml: [*range]
      app.yaml:
      - apiVersion: v1
        kind: Pod
        metadata: {name: web, namespace: shop, labels: {app: web}, annotations: {note: text}}
        spec:
          restartPolicy: Always
          activeDeadlineSeconds: 600
          initContainers: [{name: proxy, image: "example.com/proxy:1", restartPolicy: Always}]
          containers:
          - <<: *small
            env: [{name: MODE, value: fast}]
            volumeMounts: [{name: tmp, mountPath: /tmp, readOnly: false}]
            resizePolicy: [{resourceName: cpu, restartPolicy: NotRequired}]
          volumes:
          - {name: tmp, emptyDir: {medium: Memory, sizeLimit: 64Mi}}
          - {name: work, ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}}
  deployment:
    slips: [app.yaml]
    entry points: *entry-points
    files:
      <<: *around
      app.yaml:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: *meta
        spec: {replicas: 2, selector: *selector, strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 25%, maxUnavailable: 0}}, template: *template}
  statefulset:
    slips: [app.yaml]
    entry points: *entry-points
    files:
      <<: *around
      app.yaml:
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: *meta
        spec:
          replicas: 2
          serviceName: web
          ordinals: {start: 1}
          selector: *selector
          template: {metadata: {labels: {app: web}}, spec: {containers: [*small], volumes: [{name: tmp, emptyDir: {sizeLimit: 1Gi}}]}}
          volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}}]
  other-workloads:
    slips: [app.yaml]
    entry points: *entry-points
    files:
      <<: *around
      app.yaml:
      - {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent, namespace: shop}, spec: {selector: *selector, updateStrategy: {rollingUpdate: {maxUnavailable: 1}}, template: *labelled}}
      - {apiVersion: v1, kind: ReplicationController, metadata: {name: old, namespace: shop}, spec: {replicas: 1, selector: {app: web}, template: *labelled}}
  replicaset:
    slips: [app.yaml]
    entry points: *entry-points
    files:
      <<: *around
      app.yaml:
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: web, namespace: shop, uid: uid-rs}
        spec: {replicas: 2, selector: {matchExpressions: [{key: app, operator: In, values: [web]}]}, template: *labelled}
        status: {replicas: 1, conditions: [{type: ReplicaFailure, status: "False", message: none}]}
  jobs:
    slips: [app.yaml]
    entry points: *entry-points
    files:
      <<: *around
      app.yaml:
      - {apiVersion: batch/v1, kind: Job, metadata: {name: once, namespace: shop}, spec: {parallelism: 2, completions: 4, completionMode: Indexed, suspend: false, template: *bare}}
      - {apiVersion: batch/v1, kind: CronJob, metadata: {name: nightly, namespace: shop}, spec: {schedule: "0 3 * * *", concurrencyPolicy: Forbid, jobTemplate: {spec: {parallelism: 2, template: *bare}}}}
  custom-workloads:
    slips: [rollout.yaml, ray.yaml, template.yaml]
    entry points:
    - evaluate -f rollout.yaml ray.yaml template.yaml limits.yaml
    - evaluate --diff -f rollout.yaml ray.yaml template.yaml tight.yaml
    - quota -f rollout.yaml ray.yaml template.yaml limits.yaml
    - audit --processes 1 -f rollout.yaml ray.yaml template.yaml limits.yaml
    files:
      <<: *around
      rollout.yaml: [{apiVersion: argoproj.io/v1alpha1, kind: Rollout, metadata: *meta, spec: {replicas: 2, template: *labelled}}]
      ray.yaml:
      - apiVersion: ray.io/v1
        kind: RayCluster
        metadata: *meta
        spec: {headGroupSpec: {template: *bare}, workerGroupSpecs: [{groupName: small, replicas: 2, maxReplicas: 4, template: *bare}]}
      template.yaml:
      - apiVersion: template.openshift.io/v1
        kind: Template
        metadata: {name: shop}
        parameters: [{name: NAME, value: web}]
        objects: [{apiVersion: apps.openshift.io/v1, kind: DeploymentConfig, metadata: {name: "${NAME}", namespace: shop}, spec: {replicas: 1, template: *labelled}}]
  autoscalers:
    slips: [hpa.yaml, vpa.yaml]
    entry points:
    - evaluate -f app.yaml hpa.yaml vpa.yaml limits.yaml
    - evaluate --diff -f app.yaml hpa.yaml vpa.yaml tight.yaml
    - quota -f app.yaml hpa.yaml vpa.yaml limits.yaml
    - EvaluateManifests app.yaml hpa.yaml vpa.yaml limits.yaml
    files:
      <<: *around
      app.yaml: [*deployment]
      hpa.yaml:
      - apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: *meta
        spec:
          scaleTargetRef: &target {apiVersion: apps/v1, kind: Deployment, name: web}
          minReplicas: 2
          maxReplicas: 6
          metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}}]
      vpa.yaml:
      - apiVersion: autoscaling.k8s.io/v1
        kind: VerticalPodAutoscaler
        metadata: *meta
        spec:
          targetRef: *target
          updatePolicy: {updateMode: Recreate}
          resourcePolicy: {containerPolicies: [{containerName: app, controlledResources: [memory], minAllowed: {memory: 128Mi}, maxAllowed: {memory: 1Gi}}]}
  limits:
    slips: [range.yaml, quota.yaml]
    entry points:
    - evaluate -f app.yaml range.yaml quota.yaml
    - evaluate -o json -f app.yaml range.yaml quota.yaml
    - evaluate --diff -f app.yaml range.yaml quota.yaml tight.yaml
    - explain -f app.yaml range.yaml quota.yaml
    - quota -f app.yaml range.yaml quota.yaml
    - audit --processes 1 -f app.yaml range.yaml quota.yaml
    - EvaluateManifests app.yaml range.yaml quota.yaml
    - Evaluate pod=app.yaml limit_ranges=range.yaml resource_quotas=quota.yaml
    files:
      app.yaml: [*pod]
      tight.yaml: [*tight]
      range.yaml: [*range]
      quota.yaml:
      - <<: *quota
        spec: {hard: {requests.cpu: 20, pods: 50}, scopes: [NotTerminating], scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: NotIn, values: [high]}]}}
        status: {hard: {requests.cpu: 20, pods: 50}, used: {requests.cpu: 1, pods: 3}}
  claim-and-service:
    slips: [app.yaml]
    entry points: *entry-points
    files:
      <<: *around
      limits.yaml: [*range, {<<: *quota, spec: {hard: {requests.storage: 100Gi, services.nodeports: 4}}}]
      app.yaml:
      - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: *meta, spec: {accessModes: [ReadWriteOnce], storageClassName: fast, volumeMode: Filesystem, resources: {requests: {storage: 5Gi}}}}
      - {apiVersion: v1, kind: Service, metadata: *meta, spec: {type: NodePort, ports: [{port: 80, nodePort: 30080}]}}
  classes:
    slips: [namespace.yaml, priority.yaml, runtime.yaml, storage.yaml]
    entry points:
    - evaluate -f app.yaml namespace.yaml priority.yaml runtime.yaml storage.yaml limits.yaml
    - explain -f app.yaml namespace.yaml priority.yaml runtime.yaml storage.yaml limits.yaml
    - audit --processes 1 -f app.yaml namespace.yaml priority.yaml runtime.yaml storage.yaml limits.yaml
    - EvaluateManifests app.yaml namespace.yaml priority.yaml runtime.yaml storage.yaml limits.yaml
    files:
      <<: *around
      app.yaml:
      - {<<: *pod, spec: {priorityClassName: high, runtimeClassName: sandbox, containers: [*small]}}
      - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: *meta, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}}
      namespace.yaml: [{apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {team: shop}}}]
      priority.yaml: [{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 1000, globalDefault: false}]
      runtime.yaml: [{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: sandbox}, handler: sandbox, overhead: {podFixed: {cpu: 100m}},
        scheduling: {nodeSelector: {pool: sandbox}, tolerations: [{key: sandbox, operator: Equal, value: gvisor, effect: NoSchedule}]}}]
      storage.yaml:
      - {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fast, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}, provisioner: example.com/disk}
  node:
    slips: [node.yaml, pods.yaml, summary.yaml, kubelet.yaml]
    files: *on-node
    entry points:
    - node --node node.yaml --pods pods.yaml --summary summary.yaml --kubelet-config kubelet.yaml --pod app.yaml
    - node -o json --node node.yaml --pods pods.yaml --summary summary.yaml --kubelet-config kubelet.yaml
    - evaluate -f app.yaml node.yaml pods.yaml summary.yaml kubelet.yaml
    - audit --processes 1 -f node.yaml pods.yaml --nodes summary.yaml
    - Evaluate pod=app.yaml node.node=node.yaml node.pods=pods.yaml node.summary=summary.yaml node.kubelet_config=kubelet.yaml
  metrics:
    slips: [metrics.yaml]
    entry points:
    - Evaluate pod=app.yaml node.node=node.yaml node.pods=pods.yaml node.metrics=metrics.yaml
    - evaluate -f app.yaml node.yaml pods.yaml metrics.yaml
    files:
      <<: *on-node
      metrics.yaml:
      - {apiVersion: metrics.k8s.io/v1beta1, kind: NodeMetrics, metadata: {name: node-1}, timestamp: "2026-12-01T10:00:00Z", usage: {memory: 2Gi}}
      - apiVersion: metrics.k8s.io/v1beta1
        kind: PodMetrics
        metadata: {name: web-5d9c7b6f4-abcde, namespace: shop}
        timestamp: "2026-12-01T10:00:00Z"
        containers: [{name: app, usage: {memory: 400Mi}}]
  deaths:
    slips: [pods.yaml, events.yaml]
    entry points:
    - evaluate -f pods.yaml events.yaml node.yaml
    - evaluate -o json -f pods.yaml events.yaml
    - audit --processes 1 -f pods.yaml events.yaml node.yaml
    files:
      node.yaml: [*node]
      pods.yaml:
      - apiVersion: v1
        kind: Pod
        metadata: {name: gone, namespace: shop, uid: uid-g}
        spec: {nodeName: node-1, containers: [{name: app, image: "example.com/app:1"}]}
        status: {phase: Failed, reason: Evicted, message: "The node was low on resource: memory. Threshold quantity: 100Mi, available: 90Mi. Container app was using 900Mi, request is 0, has larger consumption of memory. "}
      - apiVersion: v1
        kind: Pod
        metadata: {name: killed, namespace: shop, uid: uid-k}
        spec: {nodeName: node-1, containers: [*small]}
        status:
          phase: Running
          containerStatuses:
          - {name: app, restartCount: 3, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {reason: OOMKilled, exitCode: 137, finishedAt: "2026-12-01T10:00:00Z"}}}
      events.yaml:
      - apiVersion: v1
        kind: Event
        metadata: {name: gone.1, namespace: shop, annotations: {offending_containers: app, offending_containers_usage: 900Mi, starved_resource: memory}}
        involvedObject: {kind: Pod, name: gone, namespace: shop, uid: uid-g}
        reason: Evicted
        message: "The node was low on resource: memory. "
        count: 1
        lastTimestamp: "2026-12-01T10:00:00Z"
        source: {host: node-1}
  rollout-on-nodes:
    slips: [app.yaml, pods.yaml, node.yaml]
    entry points:
    - evaluate -f app.yaml pods.yaml node.yaml other.yaml
    - evaluate --diff -f app.yaml pods.yaml node.yaml other.yaml tight.yaml
    - EvaluateManifests app.yaml pods.yaml node.yaml other.yaml
    files:
      <<: *on-node
      tight.yaml: [*tight]
      other.yaml: [{<<: *node, metadata: {name: node-2, labels: {pool: main}}}]
      app.yaml:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: *meta
        spec:
          replicas: 2
          selector: *selector
          strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
          template:
            metadata: {labels: {app: web}}
            spec:
              nodeSelector: {pool: main}
              tolerations: [{key: team, operator: Equal, value: shop, effect: NoSchedule}]
              topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway}]
              affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: pool, operator: In, values: [main]}]}]}}}
              containers: [{name: app, image: "example.com/app:2", resources: {requests: {cpu: 200m}}}]
  placement:
    slips: [app.yaml]
    entry points:
    - evaluate -f app.yaml node.yaml
    - explain -f app.yaml node.yaml
    - EvaluateManifests app.yaml node.yaml
    files:
      node.yaml: [*node]
      app.yaml:
      - apiVersion: v1
        kind: Pod
        metadata: {generateName: web-, namespace: shop}
        spec:
          hostNetwork: false
          serviceAccount: web
          serviceAccountName: web
          terminationGracePeriodSeconds: 10
          nodeSelector: {pool: main}
          affinity:
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [node-1]}]}]
          initContainers: [{name: setup, image: "example.com/app:1", volumeMounts: [{name: data, mountPath: /data}]}]
          containers: [*small]
          volumes:
          - {name: data, persistentVolumeClaim: {claimName: data}}
          - {name: logs, hostPath: {path: /var/log}}
          - {name: settings, configMap: {}}
          - {name: code, gitRepo: {}}
  workload-settings:
    slips: [app.yaml]
    entry points: *entry-points
    files:
      <<: *around
      app.yaml:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web, namespace: shop, generation: 2, deletionTimestamp: "2026-12-01T09:00:00Z"}
        spec:
          minReadySeconds: 5
          revisionHistoryLimit: 2
          progressDeadlineSeconds: 60
          paused: false
          selector: *selector
          template: *labelled
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: db, namespace: shop}
        spec:
          podManagementPolicy: Parallel
          updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 1}}
          selector: *selector
          template: *labelled
      - apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: agent, namespace: shop}
        spec: {updateStrategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}, selector: *selector, template: *labelled}
      - apiVersion: batch/v1
        kind: Job
        metadata: {name: once, namespace: shop}
        spec: &job
          completions: 1
          completionMode: NonIndexed
          backoffLimit: 1
          activeDeadlineSeconds: 60
          ttlSecondsAfterFinished: 60
          managedBy: kubernetes.io/job-controller
          template: *bare
      - {apiVersion: batch/v1, kind: Job, metadata: {name: other, namespace: shop}, spec: {manualSelector: false, template: *bare}}
      - apiVersion: batch/v1
        kind: CronJob
        metadata: {name: nightly, namespace: shop}
        spec: {schedule: "0 3 * * *", successfulJobsHistoryLimit: 1, failedJobsHistoryLimit: 1, jobTemplate: {spec: *job}}
      - apiVersion: autoscaling/v1
        kind: HorizontalPodAutoscaler
        metadata: *meta
        spec: {scaleTargetRef: {kind: Deployment, name: web}, maxReplicas: 3, targetCPUUtilizationPercentage: 70}
      - apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: {name: db, namespace: shop}
        spec:
          scaleTargetRef: {kind: StatefulSet, name: db}
          maxReplicas: 3
          metrics:
          - {type: ContainerResource, containerResource: {name: cpu, container: app, target: {type: Utilization, averageUtilization: 70}}}
      - apiVersion: v1
        kind: Service
        metadata: *meta
        spec: {type: LoadBalancer, allocateLoadBalancerNodePorts: false, ports: [{port: 80}]}
  settings:
    slips: [podlaw.yaml]
    entry points: [evaluate -f ., quota -f .]
    files:
      apps/app.yaml: [*deployment]
      limits.yaml: [*range]
      podlaw.yaml:
      - kubernetes: "1.35"
        limitRanges: [limits.yaml]
        units: [{name: prod, paths: [apps], namespace: shop}]
        exclude: [docs]
        ignore: [{finding: order/random, reason: known}]
  gitops:
    slips: [argo/app.yaml, flux/app.yaml]
    entry points: [evaluate -f ., evaluate -o json -f .]
    files:
      .git/config: *git
      .git/HEAD: "ref: refs/heads/main\n"
      apps/web/app.yaml: [*deployment, *range]
      argo/app.yaml:
      - apiVersion: argoproj.io/v1alpha1
        kind: Application
        metadata: {name: web}
        spec:
          source: {repoURL: "https://git.example/shop/deploy.git", targetRevision: main, path: apps/web, directory: {recurse: true}}
          destination: {name: in-cluster, namespace: shop}
      - apiVersion: argoproj.io/v1alpha1
        kind: ApplicationSet
        metadata: {name: all}
        spec:
          generators: [{list: {elements: [{app: web}]}}, {git: {repoURL: "https://git.example/shop/deploy.git", revision: main, directories: [{path: apps/*}]}}]
          template: {spec: {sources: [{repoURL: "https://git.example/shop/deploy.git", path: apps/web}], destination: {namespace: shop}}}
      flux/app.yaml:
      - {apiVersion: source.toolkit.fluxcd.io/v1, kind: GitRepository, metadata: {name: deploy}, spec: {url: "https://git.example/shop/deploy.git", ref: {branch: main}}}
      - {apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: web}, spec: {path: ./apps/web, targetNamespace: shop, sourceRef: {kind: GitRepository, name: deploy}}}
  cases:
    slips: [cases.jsonl]
    entry points: [cases replay cases.jsonl]
    files:
      cases.jsonl:
      - id: one
        kubernetes: "1.35"
        tags: [qos]
        input: {operation: CREATE, pod: *pod, limitRanges: [*tight]}
        expect: {admission: {allowed: false, stage: limitRanger, errors: []}, qosClass: Burstable, podRequests: {cpu: 200m}}
      - id: two
        kubernetes: "1.35"
        input:
          pod: {metadata: {name: new, namespace: shop}, spec: {containers: [{name: app, image: a}]}}
          node: {metadata: {name: node-1}, status: {capacity: {memory: 4Gi}}}
          nodePods: [{metadata: {name: a, namespace: shop, uid: uid-a}, spec: {containers: [{name: app, image: a}]}}]
          summary: {pods: [{podRef: {name: a, namespace: shop, uid: uid-a}, memory: {workingSetBytes: 1000}}]}
          kubeletConfig: {evictionHard: {memory.available: 100Mi}}
          diskInfo: {hasDedicatedImageFs: false}
        expect: {oomScoreAdj: {app: 1000}, onNode: {admitted: true, containers: {app: {oomScoreAdj: 1000}}}, evictionOrder: {memory.available: [shop/new, shop/a]}}
  reviews:
    slips: [review.json]
    entry points: [review review.json limits.yaml]
    files:
      limits.yaml: [*tight]
      review.json:
      - apiVersion: admission.k8s.io/v1
        kind: AdmissionReview
        request:
          uid: "1"
          kind: {group: apps, kind: StatefulSet}
          resource: {resource: statefulsets}
          namespace: shop
          operation: UPDATE
          dryRun: false
          userInfo: {username: someone, groups: [staff]}
          object:
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: *meta
            spec:
              replicas: 3
              template: {spec: {containers: [*small], volumes: [{name: tmp}]}}
              volumeClaimTemplates: [{metadata: {name: data}}]
          oldObject: {metadata: *meta, spec: {replicas: 2, template: {spec: {containers: [{name: app, resources: {requests: {cpu: 300m}}}]}}}}
