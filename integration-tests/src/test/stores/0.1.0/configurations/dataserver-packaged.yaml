# A dataserver: keeps chunks on the disks of one host. One for each host.
# Every key has a default; docs/operations/configure.md explains them all.

node:
  # Unique in the cluster.
  name: dataserver-1
  # site/rack/host: copies are spread over the widest of them that has enough places.
  location: site-1/rack-1/host-1
  # Certificate and key. Not on one of the disks below.
  directory: /var/lib/coffer/dataserver
  # Some of the cluster's metaservers.
  metaservers: ["metaserver-1:9100", "metaserver-2:9100", "metaserver-3:9100"]
  # Made by 'coffer admin token create --role dataserver --bare'; used once.
  token-file: /etc/coffer/dataserver.token

# A directory on each disk.
disks:
  - /disks/1
  - /disks/2

# For gateways, metaservers and the other dataservers.
chunks:
  address: 0.0.0.0:9200
  # The name under which the others reach this host; empty for its host name.
  #advertise: dataserver-1.example.org

# Health and metrics.
admin:
  address: 127.0.0.1:9202

# In which every stored byte is read and checked once.
scrub-period: 14d

repair:
  # Bytes per second that this host may take to catch up with the others.
  bandwidth: 100 MiB

# Where traces of requests go, by OTLP over HTTP; without it nothing is traced.
#tracing:
#  endpoint: http://collector.example.org:4318
#  sample: 0.01
