admin:
  address: 127.0.0.1:9102
founding:
  bucket-groups: 3
  protection: replica-3
initialize: false
lifecycle:
  day: 1 d
  look: 1 min
  removals: 1000
liveness:
  lost-after: 5 min
memory:
  cache: 96 MiB
  write-buffer: 48 MiB
node:
  directory: data
  location: site/rack/host
  metaservers: ["127.0.0.1:9100"]
  name: node
  token: ""
  token-file: ""
raft:
  address: 127.0.0.1:9101
  advertise: ""
rpc:
  address: 127.0.0.1:9100
  advertise: ""
tracing:
  endpoint: ""
  sample: 0.01
