s3:
  address: 0.0.0.0:443
  listen:
    http: 0.0.0.0:80
  transport: https-only
tls:
  enabled: true
  acme:
    directory: https://acme-v02.api.letsencrypt.org/directory
    email: admin@example.org
    agree-to-terms: true
    names: [s3.example.org, console.example.org]

federation:
  ldap:
    urls: [ldaps://ldap1.example.org, ldaps://ldap2.example.org]
    ca-file: /etc/coffer/ldap-ca.pem
    account: staff
    bind-dn: cn=coffer,ou=services,dc=example,dc=org
    bind-password-file: /etc/coffer/ldap-password
    user-base: ou=people,dc=example,dc=org
    group-base: ou=groups,dc=example,dc=org
