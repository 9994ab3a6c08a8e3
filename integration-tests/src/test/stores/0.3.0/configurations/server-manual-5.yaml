s3:
  address: 0.0.0.0:9000
  listen:
    https: 0.0.0.0:9443
    sites-http: 0.0.0.0:80
    sites-https: 0.0.0.0:443

swift:
  address: 0.0.0.0:8080
federation:
  keystone:
    url: https://keystone.example.org:5000/v3
    password-file: /etc/coffer/keystone-password
