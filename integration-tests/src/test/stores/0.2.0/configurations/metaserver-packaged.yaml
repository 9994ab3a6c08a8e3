# A metaserver: keeps metadata in Raft groups. Run three or five, on different hosts.
# Every key has a default; docs/operations/configure.md explains them all.

node:
  # Unique in the cluster.
  name: metaserver-1
  # site/rack/host: copies are spread over the widest of them that has enough places.
  location: site-1/rack-1/host-1
  # Certificate, keys and metadata. On a disk with quick fsyncs.
  directory: /var/lib/coffer/metaserver
  # Some of the cluster's metaservers, as the others reach them.
  metaservers: ["metaserver-1:9100"]
  # Made by 'coffer admin token create --role metaserver --bare'; used once. Not for the one that founds the cluster.
  #token-file: /etc/coffer/metaserver.token

# Exactly one metaserver founds the cluster, at its first start.
initialize: true
founding:
  # Copies (replica-1 to replica-5) or an erasure code (ec-K+M) for buckets without a policy of their own.
  protection: replica-3
  # Raft groups that share the buckets.
  bucket-groups: 3

# For gateways, dataservers and the other metaservers.
rpc:
  address: 0.0.0.0:9100
  # The name under which the others reach this host; empty for its host name.
  #advertise: metaserver-1.example.org
# For the Raft groups of the other metaservers.
raft:
  address: 0.0.0.0:9101

# Admin interface, health and metrics.
admin:
  address: 127.0.0.1:9102

liveness:
  # When a process has been silent for so long, its data are rebuilt elsewhere.
  lost-after: 5m

memory:
  cache: 96 MiB
  write-buffer: 48 MiB

# Where traces of requests go, by OTLP over HTTP; without it nothing is traced.
#tracing:
#  endpoint: http://collector.example.org:4318
#  sample: 0.01
