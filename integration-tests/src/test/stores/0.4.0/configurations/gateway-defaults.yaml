admin:
  address: 127.0.0.1:9001
  console:
    metrics-from: []
    s3-url: ""
    session-life: 30 min
    session-limit: 12 h
advertise: ""
alarms:
  critical-after: 1 min
  email:
    ca: ""
    ca-file: ""
    from: ""
    password: ""
    password-file: ""
    security: starttls
    to: []
    user: ""
  name: Coffer
  warning-after: 15 min
  webhook:
    ca: ""
    ca-file: ""
    token: ""
    token-file: ""
    url: ""
audit:
  deletions: false
  file:
    directory: ""
    enabled: true
    keep: 8
    max-size: 16 MiB
  refusals-per-minute: 6000
  syslog:
    address: ""
    ca: ""
    ca-file: ""
    certificate: ""
    key: ""
  webhook:
    ca: ""
    ca-file: ""
    timeout: 5 s
    token: ""
    token-file: ""
    url: ""
cache:
  directory: ""
  disk: 10 GiB
dates:
  micros: false
declared-state: ""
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
  keystone:
    ca: ""
    ca-file: ""
    cache: 30 s
    domain: Default
    password: ""
    password-file: ""
    project: service
    reader-roles: []
    roles: ["member", "admin", "swiftoperator"]
    service-roles: ["service"]
    tenant: ""
    timeout: 10 s
    url: ""
    user: coffer
  ldap:
    account: ""
    bind-dn: ""
    bind-password: ""
    bind-password-file: ""
    ca: ""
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
locks:
  allow-weaker-protection: false
  longest-window: 90 d
  rescue-key: ""
  tiers: []
logging:
  interval-seconds: 60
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
  proxy:
    except: []
    password: ""
    url: ""
    user: ""
pack-after: 1 h
read-files: true
s3:
  access-mode: normal
  acl-mode: full
  address: 127.0.0.1:9000
  append-rules: any
  checksums: verify
  compression: off
  cors-origins: []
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
  recovery-window-days: 0
  region: us-east-1
  region-policies: []
  regions: []
  sigv2: links
  sigv2-keys-before: ""
  sosapi: false
  transport: both
sftp:
  host-key-files: []
shutdown:
  drain: 3 s
swift:
  url: ""
tls:
  acme:
    agree-to-terms: false
    ca: ""
    ca-file: ""
    challenge: http
    custom-domains: false
    directory: ""
    dns-hook: ""
    dns-hook-timeout: 5 min
    eab-key-id: ""
    eab-secret: ""
    email: ""
    names: []
  certificate: ""
  directory: ""
  enabled: false
  key: ""
tracing:
  ca: ""
  ca-file: ""
  endpoint: ""
  headers: ""
  headers-file: ""
  sample: 0.01
website:
  hosts: []
  listing: false
  single-page: false
