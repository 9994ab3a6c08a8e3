admin:
  address: 127.0.0.1:9202
chunks:
  address: 127.0.0.1:9200
  advertise: ""
cross-check-period: 7 d
disks: ["disk"]
node:
  directory: data
  location: site/rack/host
  metaservers: ["127.0.0.1:9100"]
  name: node
  token: ""
  token-file: ""
repair:
  bandwidth: 100 MiB
scrub-period: 14 d
tracing:
  endpoint: ""
  sample: 0.01
