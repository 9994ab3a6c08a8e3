federation:
  openid:
    - name: company
      issuer: https://login.example.org/realms/staff
      client-ids: [coffer]
      account: staff
      name-claim: preferred_username

s3:
  domains: [example.com]
  hosts: ["s3.{domain}", "{bucket}.s3.{domain}", "{region}.s3.{domain}"]
delivery:
  hosts: ["{bucket}.cdn.{domain}"]
website:
  hosts: ["{bucket}.web.{domain}"]
