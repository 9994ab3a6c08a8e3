s3:
  domains: [s3.example.com]
tls:
  enabled: true
  certificate: /etc/coffer/tls/fullchain.pem
  key: /etc/coffer/tls/privkey.pem
