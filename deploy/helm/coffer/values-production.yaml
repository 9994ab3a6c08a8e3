# An example for production: six nodes in three zones, each with a volume on flash for the metadata, one for small objects, and two hard disks.
# Copy it, and replace the names of the image, the hosts, the gateway, the storage classes and the namespaces. values.yaml explains each value.
replicas: 6

image:
  repository: registry.example.org/coffer

# Create this secret first, with a certificate for the names in "hosts".
tlsSecret: coffer-tls

config:
  founding:
    protection: ec-4+2
    small-class: flash
  s3:
    domains: [s3.example.org]
  admin:
    console:
      s3-url: https://s3.example.org

persistence:
  size: 200Gi
  storageClass: local-ssd
  # These volumes are directories above the drives' mount points, so that no drive can keep its pod from starting. See docs/deploy/kubernetes.md.
  disks:
    - {name: hdd, count: 2, size: 8Ti, storageClass: node-hdd, mountedByNode: true}
    - {name: flash, size: 1Ti, storageClass: node-ssd, class: flash, mountedByNode: true}

location:
  siteLabel: topology.kubernetes.io/zone

spread: required
topologySpreadConstraints:
  - {topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}

resources:
  requests: {cpu: "2", memory: 16Gi}
  limits: {memory: 16Gi}

hosts:
  s3: [s3.example.org, "*.s3.example.org"]

# The gateway needs a TLS listener with the mode Passthrough that accepts routes from this namespace.
# aws:SourceIp and the audit log see the gateway in place of the client. docs/deploy/kubernetes.md has the remedy.
tlsRoute:
  enabled: true
  parentRefs:
    - {name: public, namespace: gateways}

monitoring:
  serviceMonitor:
    enabled: true
    tlsConfig:
      serverName: s3.example.org
      # For a private authority, add: ca: {secret: {name: coffer-tls, key: ca.crt}}
  rules:
    enabled: true
  dashboard:
    enabled: true

networkPolicy:
  enabled: true
  monitoring:
    - namespaceSelector:
        matchLabels: {kubernetes.io/metadata.name: monitoring}
