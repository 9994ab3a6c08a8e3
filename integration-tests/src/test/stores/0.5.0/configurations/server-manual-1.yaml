s3:
  forwarded:
    from: [127.0.0.1]
admin:
  console:
    s3-url: https://s3.example.com

directories: [/disks/1, /disks/2, /disks/3]

outbound:
  forbidden: [10.9.0.0/16]              # the management network
  allowed-for-tenants: [10.1.2.3]       # the company's Keycloak

recovery:
  skip-entries: ["2:5_1234"]

tracing:
  endpoint: http://collector:4318
  sample: 0.01

swift:
  address: 0.0.0.0:8080

declared-state: /etc/coffer/state.yaml

cache:
  memory: 1 GiB
  directory: /var/lib/coffer/cache
  disk: 100 GiB

federation:
  certificates:
    ca-file: /etc/coffer/client-ca.pem
    account: machines

locks:
  tiers: [https://ACCESS_KEY@s3.example.com/my-archive]

website.hosts: ["{bucket}.web.example.com"]
