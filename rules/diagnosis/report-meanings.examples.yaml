examples of:
  topic:
  - given: {clusterReport: {reason: ReplicaFailure}}
    concludes: {reportTopic: creation}
  - given: {clusterReport: {reason: ReplicaSetCreateError}}
    concludes: {reportTopic: creation}
  - given: {clusterReport: {reason: OOMKilled}}
    concludes: {reportTopic: oom}
  - given: {clusterReport: {reason: Evicted}}
    concludes: {reportTopic: eviction}
  - given: {clusterReport: {reason: Preempting}}
    concludes: {reportTopic: eviction}
  - given: {clusterReport: {reason: OutOfcpu}}
    concludes: {reportTopic: scheduling}
  - given: {clusterReport: {reason: Unschedulable, message: '1 Insufficient cpu.'}}
    concludes: {reportTopic: scheduling}
  - given: {clusterReport: {reason: FailedMount, message: 'Insufficient permissions'}}
    silent: true

  rejected Pod:
  - {about: a full node, given: {clusterReport: {reason: OutOfcpu}}, concludes: {rejectedBy: kubelet}}
  - about: a node under pressure
    given: {clusterReport: {reason: Evicted, message: 'Pod was rejected: The node had condition: [DiskPressure].'}}
    concludes: {rejectedBy: kubelet}
  - about: a rejection by the kubelet, whatever error it quotes
    given: {clusterReport: {message: 'Pod was rejected: Allocate failed due to pods "a" is forbidden: no access'}}
    concludes: {rejectedBy: kubelet}
  - about: validation
    given: {clusterReport: {message: 'Pod "a" is invalid: spec.containers[0].resources.requests: Invalid value: "2"'}}
    concludes: {rejectedBy: apiServer}
  - about: a webhook
    given: {clusterReport: {message: 'Error creating Pod: admission webhook "limits.example.com" denied the request: no limit'}}
    concludes: {rejectedBy: apiServer}
  - about: a webhook rejects another kind
    given: {clusterReport: {message: 'Error creating Service: admission webhook "ports.example.com" denied the request: no port'}}
    silent: true
  - {about: another kind, given: {clusterReport: {message: 'services "a" is forbidden: exceeded quota: room'}}, silent: true}
  - about: the Pod exists already
    given: {clusterReport: {message: 'Pod "a" is invalid: spec: Forbidden: pod updates may not change fields other than'}}
    silent: true

  sign of a death:
  - {about: a preemption by the kubelet, given: {clusterReport: {reason: Preempting}}, concludes: {deathSign: eviction}}
  - about: the condition is all that a Pod which exits with 0 keeps
    given: {clusterReport: {reason: TerminationByKubelet, message: 'The node was low on resource: memory. '}}
    concludes: {deathSign: eviction}
  - {about: a kill, given: {clusterReport: {reason: OOMKilled}}, concludes: {deathSign: kill}}
  - {about: SIGKILL, given: {clusterReport: {reason: Error, exitCode: 137}}, concludes: {deathSign: kill}}
  - {about: the kubelet lost the container, given: {clusterReport: {reason: ContainerStatusUnknown, exitCode: 137}}, silent: true}
  - about: the words of a program decide nothing
    given:
      clusterReport:
        reason: Error
        exitCode: 1
        message: 'The node was low on resource: x. container init was OOM-killed probe, will be restarted'
    silent: true
  - {about: nor do these, given: {clusterReport: {reason: Error, exitCode: 138, message: Liveness probe failed}}, silent: true}
  - about: runc saw the kill
    given: {clusterReport: {reason: FailedCreatePodSandBox, message: 'container init was OOM-killed (memory limit too low?)'}}
    concludes: {deathSign: kill}
  - about: runc lost its child
    given: {clusterReport: {reason: StartError, message: 'read init-p: connection reset'}}
    concludes: {deathSign: kill}
  - about: the reason of Docker
    given: {clusterReport: {reason: ContainerCannotRun, message: 'write init-p: broken pipe'}}
    concludes: {deathSign: kill}
  - {about: another failure to start, given: {clusterReport: {reason: StartError, message: 'exec: "oom-killer": not found'}}, silent: true}
  - about: the kubelet stops a container for its probe
    given: {clusterReport: {reason: Killing, message: 'Container app failed liveness probe, will be restarted'}}
    concludes: {deathSign: probeKill}
  - {about: an ordinary stop, given: {clusterReport: {reason: Killing, message: Stopping container app}}, silent: true}
  - about: a liveness probe
    given: {clusterReport: {reason: Unhealthy, message: 'Liveness probe failed: x'}}
    concludes: {deathSign: failedProbe}
  - about: a startup probe
    given: {clusterReport: {reason: Unhealthy, message: 'Startup probe failed: x'}}
    concludes: {deathSign: failedProbe}
  - about: a readiness probe kills nothing
    given: {clusterReport: {reason: Unhealthy, message: 'Readiness probe failed: x'}}
    silent: true
  - about: a cgroup without room for its own bookkeeping
    given: {clusterReport: {reason: FailedCreatePodSandBox, message: 'mkdir /sys/fs/cgroup/a: cannot allocate memory: unknown'}}
    concludes: {deathSign: kill}

  figures of an eviction:
  - about: the figure of the Pod includes its containers
    given:
      clusterReport:
        message: 'The node was low on resource: memory. Pod p was using 3Ki, request is 0. Container b was using 2Ki, request is 0.'
    concludes: {reportedUsage: 3072}
  - about: disk space
    given: {clusterReport: {message: 'The node was low on resource: ephemeral-storage. '}}
    concludes: {shortSignal: nodefs.available, reportedUsage: 0}
  - about: inodes
    given: {clusterReport: {message: 'The node was low on resource: inodes. '}}
    concludes: {shortSignal: nodefs.inodesFree}
  - {about: process IDs, given: {clusterReport: {message: 'The node was low on resource: pids. '}}, concludes: {shortSignal: pid.available}}

  deleted evidence:
  - about: another failure
    given: {clusterReport: {reason: FailedCreate, about: {spec: {template: {spec: {restartPolicy: OnFailure}}}}}}
    silent: true

  suspect:
  - given: {clusterReport: {message: 'requested number of devices unavailable for nvidia.com/gpu'}}
    concludes: {suspectedCause: amounts}
  - given: {clusterReport: {message: 'QUOTA_EXCEEDED'}}
    concludes: {suspectedCause: amounts}
  - given: {clusterReport: {message: 'exit code 1'}}
    silent: true
