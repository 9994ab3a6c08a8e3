s3:
  proxies: [10.0.0.5]
