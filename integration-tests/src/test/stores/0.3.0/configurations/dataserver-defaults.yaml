admin:
  address: 127.0.0.1:9202
  console:
    metrics-from: []
    s3-url: ""
    session-life: 30 min
    session-limit: 12 h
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
  bandwidth: 0 B
  move-percent: 5
scrub-period: 14 d
tracing:
  endpoint: ""
  sample: 0.01
