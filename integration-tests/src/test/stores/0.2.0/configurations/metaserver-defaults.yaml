admin:
  address: 127.0.0.1:9102
audit:
  file:
    directory: ""
    enabled: true
    keep: 8
    max-size: 16 MiB
  refusals-per-minute: 6000
  syslog:
    address: ""
    ca-file: ""
  webhook:
    ca-file: ""
    timeout: 5 s
    token: ""
    token-file: ""
    url: ""
dates:
  micros: false
delivery:
  address: ""
  cache-control: ""
  hosts: []
  policy: off
  purge-hook: ""
features:
  append: true
  compose: true
  delivery: true
  force-delete: true
  keystone: true
  lifecycle: on
  logging: true
  object-lock: true
  rename: true
  sts-roles: true
  tagging: true
  versioning: true
  website: true
founding:
  bucket-groups: 3
  protection: replica-3
headers:
  extra: none
  server: Coffer
iam:
  mode: policies
initialize: false
keys:
  inactive-state: true
  max-active: 0
  max-per-user: 100
  regenerate: true
  secret-readback: false
lifecycle:
  day: 1 d
  look: 1 min
  removals: 1000
liveness:
  lost-after: 5 min
logging:
  interval-seconds: 60
memory:
  cache: 96 MiB
  write-buffer: 48 MiB
naming:
  bucket: aws
  key: aws
  unique: cluster
node:
  directory: data
  location: site/rack/host
  metaservers: ["127.0.0.1:9100"]
  name: node
  token: ""
  token-file: ""
outbound:
  allowed-for-tenants: []
  forbidden: []
raft:
  address: 127.0.0.1:9101
  advertise: ""
recovery:
  skip-entries: []
rpc:
  address: 127.0.0.1:9100
  advertise: ""
s3:
  access-mode: normal
  acl-mode: full
  append-rules: any
  checksums: verify
  compression: off
  empty-owner: false
  hosts: ["{domain}", "{bucket}.{domain}"]
  lock-new-buckets: false
  ownership: BucketOwnerEnforced
  post-object: true
  profile: ""
  public-access: allow
  region: us-east-1
  region-policies: []
  regions: []
  sigv2: links
  sigv2-keys-before: ""
  sosapi: false
  transport: both
tracing:
  endpoint: ""
  sample: 0.01
website:
  hosts: []
  listing: false
  single-page: false
