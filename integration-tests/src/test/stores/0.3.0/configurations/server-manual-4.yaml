s3:
  region: us-west
  regions: [us-west, eu-central]
  region-policies: ["us-west:two-sites", "eu-central:ec-4+2"]

tls:
  enabled: true
federation:
  certificates:
    ca-file: /etc/coffer/client-ca.pem
    account: machines
