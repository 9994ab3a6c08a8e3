s3:
  forwarded:
    from: [127.0.0.1]
admin:
  console:
    s3-url: https://s3.example.com

federation:
  openid:
    - name: company
      issuer: https://login.example.org/realms/staff
      client-ids: [coffer]
      account: staff
      name-claim: preferred_username
      console:
        client-id: coffer
        client-secret-file: /etc/coffer/client-secret
        label: Example Corp

outbound:
  forbidden: [10.9.0.0/16]              # the management network
  allowed-for-tenants: [10.1.2.3]       # the company's Keycloak

alarms:
  name: Archive
  email:
    server: mail.example.org:587
    from: coffer@example.org
    to: [storage@example.org]
    user: coffer
    password-file: /etc/coffer/mail-password
  webhook:
    url: https://chat.example.org/hooks/1234

recovery:
  skip-entries: ["2:5_1234"]

tracing:
  endpoint: http://collector:4318
  sample: 0.01

swift:
  address: 0.0.0.0:8080

cache:
  memory: 1 GiB
  directory: /var/cache/coffer
  disk: 100 GiB
