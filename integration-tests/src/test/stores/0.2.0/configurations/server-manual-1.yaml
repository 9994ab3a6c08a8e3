outbound:
  forbidden: [10.9.0.0/16]              # the management network
  allowed-for-tenants: [10.1.2.3]       # the company's Keycloak

s3:
  domains: [example.com]
delivery:
  hosts: ["{bucket}.cdn.{domain}"]
  address: "https://{bucket}.cdn.example.com"

cache:
  memory: 1 GiB
  directory: /var/cache/coffer
  disk: 100 GiB

federation:
  ldap:
    urls: [ldaps://ldap1.example.org, ldaps://ldap2.example.org]
    ca-file: /etc/coffer/ldap-ca.pem
    account: staff
    bind-dn: cn=coffer,ou=services,dc=example,dc=org
    bind-password-file: /etc/coffer/ldap-password
    user-base: ou=people,dc=example,dc=org
    group-base: ou=groups,dc=example,dc=org

recovery:
  skip-entries: ["2:5_1234"]

tracing:
  endpoint: http://collector:4318
  sample: 0.01
