s3:
  address: 0.0.0.0:9000
  listen:
    https: 0.0.0.0:9443
    sites-http: 0.0.0.0:80
    sites-https: 0.0.0.0:443
