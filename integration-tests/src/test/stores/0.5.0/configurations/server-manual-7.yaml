s3:
  domains: [example.com]
  hosts: ["s3.{domain}", "{bucket}.s3.{domain}", "{region}.s3.{domain}"]
delivery:
  hosts: ["{bucket}.cdn.{domain}"]
website:
  hosts: ["{bucket}.web.{domain}"]
