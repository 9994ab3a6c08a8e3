admin:
  address: 127.0.0.1:9001
advertise: ""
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
cache:
  directory: ""
  disk: 10 GiB
  memory: 128 MiB
dates:
  micros: false
delivery:
  address: ""
  cache-control: ""
  hosts: []
  policy: off
  purge-hook: ""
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
federation:
  account-providers-ca-file: ""
  certificates:
    account: ""
    ca-file: ""
  ldap:
    account: ""
    bind-dn: ""
    bind-password: ""
    bind-password-file: ""
    ca-file: ""
    group-base: ""
    group-filter: "(|(member=%d)(uniqueMember=%d)(memberUid=%s))"
    look: 5 min
    name-attribute: uid
    plain: false
    timeout: 5 s
    urls: []
    user-base: ""
    user-filter: "(uid=%s)"
headers:
  extra: none
  server: Coffer
iam:
  mode: policies
inline-limit: 8 KiB
keys:
  inactive-state: true
  max-active: 0
  max-per-user: 100
  regenerate: true
  secret-readback: false
logging:
  interval-seconds: 60
memory:
  buffers: 64 MiB
metadata:
  deadline: 10 s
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
read-files: true
s3:
  access-mode: normal
  acl-mode: full
  address: 127.0.0.1:9000
  append-rules: any
  checksums: verify
  compression: off
  domains: []
  empty-owner: false
  forwarded:
    from: []
    header: x-forwarded-for
  hosts: ["{domain}", "{bucket}.{domain}"]
  lock-new-buckets: false
  max-connections: 4096
  max-requests: 1024
  ownership: BucketOwnerEnforced
  post-object: true
  profile: ""
  proxies: []
  public-access: allow
  region: us-east-1
  region-policies: []
  regions: []
  sigv2: links
  sigv2-keys-before: ""
  sosapi: false
  transport: both
shutdown:
  drain: 3 s
tls:
  certificate: ""
  directory: ""
  enabled: false
  key: ""
tracing:
  endpoint: ""
  sample: 0.01
website:
  hosts: []
  listing: false
  single-page: false
