s3:
  domains: [example.com]
delivery:
  hosts: ["{bucket}.cdn.{domain}"]
  address: "https://{bucket}.cdn.example.com"
