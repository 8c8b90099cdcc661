"""The fields of a Pod in Kubernetes' API, from ``core/v1/types.go``. They serve only hints about typos."""

from functools import cache
from typing import Final

# Each type lists its fields. A field that holds another of these types, or a list of it, is written as `name:Type`.
_FIELDS: Final = {
    # What rules read besides Pods: any object, an object that may have a Pod template, and a `Template` of namespace/.
    "Object": "metadata:ObjectMeta",
    "Workload": "metadata:ObjectMeta spec:WorkloadSpec",
    "WorkloadSpec": "template:Pod",
    "Template": "object:Pod",
    # Kubernetes' own types
    "Pod": "kind apiVersion metadata:ObjectMeta spec:PodSpec status",
    "ObjectMeta": """
        name generateName namespace selfLink uid resourceVersion generation creationTimestamp deletionTimestamp
        deletionGracePeriodSeconds labels annotations ownerReferences:OwnerReference finalizers managedFields
    """,
    "OwnerReference": "apiVersion kind name uid controller blockOwnerDeletion",
    "PodSpec": """
        volumes:Volume initContainers:Container containers:Container ephemeralContainers:Container restartPolicy
        terminationGracePeriodSeconds activeDeadlineSeconds dnsPolicy nodeSelector serviceAccountName serviceAccount
        automountServiceAccountToken nodeName hostNetwork hostPID hostIPC shareProcessNamespace
        securityContext:PodSecurityContext imagePullSecrets hostname subdomain affinity:Affinity schedulerName
        tolerations:Toleration hostAliases priorityClassName priority dnsConfig readinessGates runtimeClassName
        enableServiceLinks preemptionPolicy overhead topologySpreadConstraints:TopologySpreadConstraint
        setHostnameAsFQDN os hostUsers schedulingGates resourceClaims resources:ResourceRequirements hostnameOverride
        workloadRef
    """,
    "PodSecurityContext": """
        seLinuxOptions windowsOptions runAsUser runAsGroup runAsNonRoot supplementalGroups supplementalGroupsPolicy
        fsGroup sysctls fsGroupChangePolicy seccompProfile appArmorProfile seLinuxChangePolicy
    """,
    "Affinity": "nodeAffinity podAffinity podAntiAffinity",
    "Toleration": "key operator value effect tolerationSeconds",
    "TopologySpreadConstraint": """
        maxSkew topologyKey whenUnsatisfiable labelSelector minDomains nodeAffinityPolicy nodeTaintsPolicy
        matchLabelKeys
    """,
    "Volume": """
        name hostPath emptyDir gcePersistentDisk awsElasticBlockStore gitRepo secret nfs iscsi glusterfs
        persistentVolumeClaim rbd flexVolume cinder cephfs flocker downwardAPI fc azureFile configMap vsphereVolume
        quobyte azureDisk photonPersistentDisk projected portworxVolume scaleIO storageos csi ephemeral image
    """,
    "Container": """
        name image command args workingDir ports:ContainerPort envFrom env:EnvVar resources:ResourceRequirements
        resizePolicy restartPolicy restartPolicyRules volumeMounts:VolumeMount volumeDevices livenessProbe:Probe
        readinessProbe:Probe startupProbe:Probe lifecycle:Lifecycle terminationMessagePath terminationMessagePolicy
        imagePullPolicy securityContext:SecurityContext stdin stdinOnce tty
    """,
    "ContainerPort": "name hostPort containerPort protocol hostIP",
    "EnvVar": "name value valueFrom",
    "ResourceRequirements": "limits requests claims",
    "VolumeMount": "name readOnly recursiveReadOnly mountPath subPath mountPropagation subPathExpr",
    "Probe": """
        exec httpGet tcpSocket grpc initialDelaySeconds timeoutSeconds periodSeconds successThreshold failureThreshold
        terminationGracePeriodSeconds
    """,
    "Lifecycle": "postStart preStop stopSignal",
    "SecurityContext": """
        capabilities:Capabilities privileged seLinuxOptions windowsOptions runAsUser runAsGroup runAsNonRoot
        readOnlyRootFilesystem allowPrivilegeEscalation procMount seccompProfile appArmorProfile
    """,
    "Capabilities": "add drop",
}


@cache
def fields_of(api_type: str) -> dict[str, str]:
    """Return the fields of a type, each with its own type, or with "" if that type is not listed."""
    entries = (entry.partition(":") for entry in _FIELDS.get(api_type, "").split())
    return {name: field_type for name, _, field_type in entries}
