# The roles of one host of a cluster, in one process. See docs/deploy/node.md.
# Every key of metaserver.yaml, dataserver.yaml and gateway.yaml is valid here too.

# Three or five hosts run a metaserver.
roles: [metaserver, gateway, dataserver]

node:
  # Unique in the cluster. The roles are called host-1-metaserver, host-1-gateway and host-1-dataserver.
  name: host-1
  # site/rack/host: copies are spread over the widest of them that has enough places.
  location: site-1/rack-1/host-1
  # Each role has a subdirectory here. A metaserver needs a disk with fast fsyncs.
  directory: /var/lib/coffer
  # Some of the cluster's metaservers.
  metaservers: ["host-1:9100", "host-2:9100", "host-3:9100"]
  # One token for the host, unless it founds the cluster: 'coffer admin token create --role metaserver --bare',
  # or '--role gateway' for a host without a metaserver.
  #token-file: /etc/coffer/node.token

# Set it to true on exactly one host, which founds the cluster at its first start.
initialize: false
founding:
  # Copies (replica-1 to replica-5) or an erasure code (ec-K+M) for buckets without a policy of their own.
  protection: replica-3

# A directory on each disk.
disks:
  - /disks/1
  - /disks/2

# For clients.
s3:
  address: 0.0.0.0:9000
# The console, the admin API, and the gateway's health and metrics.
admin:
  address: 127.0.0.1:9001

# For the other hosts.
rpc:
  address: 0.0.0.0:9100
raft:
  address: 0.0.0.0:9101
chunks:
  address: 0.0.0.0:9200

# The health and metrics of the other two roles.
metaserver:
  admin: 127.0.0.1:9102
dataserver:
  admin: 127.0.0.1:9202
