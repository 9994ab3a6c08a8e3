# The reference of the chart's values. See docs/deploy/kubernetes.md for the tasks, and values-production.yaml for an example.

# 1 runs a single node, and 3 or more a cluster, in which each pod has all three roles. One cannot be changed into the other.
replicas: 1

# The only image that the chart needs.
image:
  repository: coffer
  # Empty means the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  # The names of secrets for the registry.
  pullSecrets: []

# A secret with the root account's "access-key" and "secret-key". Without one, the first pod generates the pair.
existingSecret: ""

# A secret with "tls.crt" and "tls.key". With it, S3, Swift and the console are served over HTTPS. A renewed certificate needs no restart.
tlsSecret: ""

# The configuration file; see docs/reference/configuration.md. The chart sets the addresses, names and directories itself.
# A change restarts the pods. For example, founding.protection chooses the scheme of a new cluster.
config: {}

# The buckets, users and policies that the servers create at their start, or a secret that has them in "state.yaml".
# See docs/use/declared-state.md.
declaredState: {}
declaredStateSecret: ""

# The volumes of each pod. Kubernetes refuses changes of these values after the installation.
# To grow a volume, edit its claim and leave its size here. To add volumes, see docs/deploy/kubernetes.md.
persistence:
  # The size of the volume "data", and of "objects-0" if "disks" is not set.
  size: 10Gi
  # Empty means the default storage class.
  storageClass: ""
  # Further volumes for the objects of a cluster. Each one counts as a disk that fails alone, and holds no key. The volume "data" has
  # the metadata and the keys. It also has objects, unless there has been a volume of the class "default" from the start.
  # If this is not set, a new installation gets the volume "objects-0". A single node mirrors its store there, and splits its key
  # among both volumes and a third one, "state", of 1Gi. With [], a pod has only "data", where objects lie beside the key that decrypts them.
  # disks:
  #  - name: hdd            # The claims are hdd-0-POD to hdd-3-POD, and are mounted at /disks/hdd-0 to /disks/hdd-3.
  #    count: 4             # The default is 1.
  #    size: 8Ti
  #    storageClass: hdd    # Empty means the default storage class of Kubernetes, not the one of the volume "data".
  #    class: default       # The disk class of a new volume, such as "flash". See docs/concepts/disk-classes.md.
  #    mountedByNode: true  # Each volume is a hostPath, and the node mounts the drive on its subdirectory "disk". The pod then starts
  #                         # without a dead drive, and takes it back when it returns. See docs/deploy/kubernetes.md.

# The failure domains of a cluster's pods, which Coffer names SITE/RACK/HOST. The host is the pod's Kubernetes node. A pod reads them at each start.
location:
  # The labels of a node that name its site, such as topology.kubernetes.io/zone, and its rack or hypervisor.
  # Empty means one for all nodes. A pod does not start on a node that lacks a label.
  siteLabel: ""
  rackLabel: ""
  # With a label, the chart makes a ClusterRole that lets the pods' init container get nodes. Set false if you may not make one.
  # An administrator must then grant that right, unless Kubernetes copies the labels from the node to the pod.
  createClusterRole: true

# "required" gives each pod a Kubernetes node of its own, which production needs. "preferred" also runs on a laptop.
spread: preferred

# The heap and the caches follow the memory limit.
resources:
  requests:
    cpu: 250m
    memory: 1Gi
  limits:
    memory: 2Gi

# The service for S3 on port 9000, and for SFTP and Swift. The console and the admin API have the service NAME-admin, on port 9001.
# With NodePort or LoadBalancer, Kubernetes may replace a client's address by a node's, which aws:SourceIp and networkPolicy then see.
service:
  type: ClusterIP
  annotations: {}

# See docs/use/sftp.md.
sftp:
  enabled: false
  port: 8022

# See docs/reference/swift.md.
swift:
  enabled: false
  port: 8080

# The host names that "tlsRoute", "ingress" or "httpRoute" publishes.
hosts:
  # For virtual-hosted buckets, add a wildcard such as "*.s3.example.org", and set config.s3.domains.
  s3: []
  # Also set config.swift.url, because a sign-in otherwise sends the client to swift.port.
  swift: []
  # These names also publish the admin API and /metrics. Limit the latter with config.admin.console.metrics-from.
  # The console shows config.admin.console.s3-url as the address of S3.
  console: []

# Routes of the Gateway API, version 1.5 or later, that pass TLS through to the pods. The gateway then cannot change requests or answers.
# They need tlsSecret. Policies and the audit log see the gateway in place of the client; see docs/deploy/kubernetes.md.
tlsRoute:
  enabled: false
  # The gateways, such as [{name: public, namespace: gateways}]. Each needs a TLS listener with the mode Passthrough.
  parentRefs: []
  annotations: {}

# The proxy of "ingress" or "httpRoute" must pass bodies of any size, and leave paths and headers unchanged, including the case, underscores and
# dots of their names. Traefik does not. Name the proxy's addresses in config.s3.forwarded.from, or else policies and the audit log see it in
# place of the client. If that range has other pods too, keep them out with networkPolicy.
ingress:
  enabled: false
  className: ""
  # With the value tlsSecret above, the controller must use HTTPS to the pods.
  # The services say so in appProtocol, but many controllers need an annotation.
  annotations: {}
  # The secret with the certificate that the controller presents.
  tlsSecret: ""

# Routes of the Gateway API for a gateway that ends TLS.
httpRoute:
  enabled: false
  # The gateways, such as [{name: public, namespace: gateways}].
  parentRefs: []
  annotations: {}
  # "0s" lets a transfer take any time. Empty leaves the limit to the gateway.
  requestTimeout: 0s
  # With tlsSecret, the field "validation" of a BackendTLSPolicy, with which the gateway checks the pods' certificate.
  backendValidation: {}
  #  hostname: s3.example.org
  #  wellKnownCACertificates: System

monitoring:
  # A ServiceMonitor of the Prometheus Operator. The job is coffer/NAMESPACE/RELEASE, and an instance is POD-ROLE.
  serviceMonitor:
    enabled: false
    # The labels by which your Prometheus selects it.
    labels: {}
    # Empty means the interval of Prometheus. The alerts need a scrape at least every five minutes.
    interval: ""
    # With tlsSecret, the field "tlsConfig" of the gateways' endpoint, such as {serverName: s3.example.org}.
    tlsConfig: {}
  # A PrometheusRule with the alerts of docs/operate/alerts.md, limited to this release's job.
  rules:
    enabled: false
    labels: {}
  # A ConfigMap with the dashboard, for Grafana's sidecar. One dashboard shows all releases.
  dashboard:
    enabled: false
    labels:
      grafana_dashboard: "1"
    annotations: {}

# Limits incoming connections to the release's own pods and these lists of peers, in the syntax of a NetworkPolicy's "from".
# Listeners that only "config" opens, such as s3.listen, are blocked. Allow them by a second policy in extraObjects.
networkPolicy:
  enabled: false
  # S3, SFTP and Swift. Empty means everybody. A list must include the proxy that publishes "hosts".
  clients: []
  # The console and the admin API. Empty leaves only "kubectl exec" and "kubectl port-forward".
  # Keystone's clients need this port too, and so does another cluster's "pair start".
  admins: []
  # The ports with metrics: 9001, 9102 and 9202. The first two also have the admin API.
  monitoring: []

# How long a terminating pod waits until the cluster can spare it. Kubernetes then stops it regardless.
restartWaitSeconds: 1800

# While it is true, a new pod waits for the commands that recover a cluster from its disks, and a single node starts without a lost volume: see docs/deploy/kubernetes.md.
recovery: false

# It is part of the metaservers' addresses, which cannot change after the installation.
clusterDomain: cluster.local

# Coffer runs under any user id. On OpenShift, set runAsUser, runAsGroup and fsGroup to null.
podSecurityContext:
  runAsUser: 990
  runAsGroup: 990
  fsGroup: 990
  fsGroupChangePolicy: OnRootMismatch
  runAsNonRoot: true
  seccompProfile:
    type: RuntimeDefault

# Labels for the pods and all objects of the chart, except the claims.
commonLabels: {}
podLabels: {}
podAnnotations: {}

nodeSelector: {}
tolerations: []
priorityClassName: ""
# The term that "spread" makes is added to it.
affinity: {}
# A constraint without a labelSelector applies to the release's pods.
topologySpreadConstraints: []

# Additions to the server's container, in the syntax of Kubernetes.
extraEnv: []
extraVolumes: []
extraVolumeMounts: []

# Further objects. An item that is a string is rendered as a template.
extraObjects: []
