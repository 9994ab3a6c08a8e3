s3:
  address: 0.0.0.0:9000
  max-requests: 500
