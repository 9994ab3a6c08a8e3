admin:
  address: 127.0.0.1:9001
advertise: ""
encryption:
  customer-keys: https
  previous-root-key-files: []
  rewrap-rate: 20000
  root-key: ""
  root-key-file: ""
  vault:
    address: ""
    key: coffer
    mount: transit
    namespace: ""
    timeout: 5 s
    token: ""
    token-file: ""
inline-limit: 8 KiB
memory:
  buffers: 64 MiB
metadata:
  deadline: 10 s
node:
  directory: data
  location: site/rack/host
  metaservers: ["127.0.0.1:9100"]
  name: node
  token: ""
  token-file: ""
read-files: true
s3:
  acl-mode: full
  address: 127.0.0.1:9000
  domains: []
  max-connections: 4096
  max-requests: 1024
  region: us-east-1
  regions: []
  sigv2: false
  sosapi: false
shutdown:
  drain: 3 s
tls:
  certificate: ""
  enabled: false
  key: ""
tracing:
  endpoint: ""
  sample: 0.01
