admin:
  address: 127.0.0.1:9001
directories: ["data"]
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
lifecycle:
  day: 1 d
  look: 1 min
  removals: 1000
memory:
  buffers: 64 MiB
metadata:
  deadline: 10 s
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
storage:
  inline-limit: 8 KiB
  protection: ""
  scrub-period: 14 d
tls:
  certificate: ""
  enabled: false
  key: ""
tracing:
  endpoint: ""
  sample: 0.01
