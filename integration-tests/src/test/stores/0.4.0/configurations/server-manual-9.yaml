s3:
  forwarded:
    from: [10.0.0.5, 10.1.0.0/16]
