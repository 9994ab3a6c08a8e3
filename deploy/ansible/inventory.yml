# An example. The first host founds the cluster.
coffer:
  hosts:
    host-1:
    host-2:
    host-3:
  vars:
    coffer_package: coffer_0.6.0_amd64.deb
    coffer_answers:
      protection: replica-3
    coffer_settings:
      s3.domains: [s3.example.org]
