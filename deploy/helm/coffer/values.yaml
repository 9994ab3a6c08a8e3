# See docs/deploy/kubernetes.md.

# 1 runs a single node, and 3 or more a cluster. One cannot be changed into the other.
replicas: 1

image:
  repository: coffer
  # Empty means the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  # The names of secrets for the registry.
  pullSecrets: []

# A secret with the root account's "access-key" and "secret-key". Without one, the first pod generates the pair.
existingSecret: ""

# A secret of the type kubernetes.io/tls. With it, S3 and the console are served over HTTPS.
tlsSecret: ""

# The configuration file; see docs/reference/configuration.md. The chart sets the addresses, names and directories itself.
config: {}

# The buckets, users and policies that the servers create at their start, or a secret that has them in "state.yaml".
declaredState: {}
declaredStateSecret: ""

# The volume of each pod. Kubernetes refuses changes of these values after the installation.
persistence:
  size: 10Gi
  # Empty means the default class.
  storageClass: ""

# The heap and the caches follow the memory limit.
resources:
  requests:
    cpu: 250m
    memory: 1Gi
  limits:
    memory: 2Gi

service:
  type: ClusterIP
  annotations: {}

# "required" gives each pod a Kubernetes node of its own, which production needs. "preferred" also runs on a laptop.
spread: preferred

# How long a terminating pod waits until the cluster can spare it. Kubernetes then stops it regardless.
restartWaitSeconds: 1800

clusterDomain: cluster.local

# On OpenShift, set the three ids to null. Coffer runs under any.
podSecurityContext:
  runAsUser: 990
  runAsGroup: 990
  fsGroup: 990
  fsGroupChangePolicy: OnRootMismatch
  runAsNonRoot: true
  seccompProfile:
    type: RuntimeDefault

podAnnotations: {}
nodeSelector: {}
tolerations: []

# Additions to the server's container, in the syntax of Kubernetes.
extraEnv: []
extraVolumes: []
extraVolumeMounts: []
