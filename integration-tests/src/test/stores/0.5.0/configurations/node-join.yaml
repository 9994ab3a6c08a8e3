# The roles of this host. Restart coffer-node after a change. See docs/deploy/node.md.
roles: [metaserver, gateway, dataserver]
node:
  name: "store-2"
  location: "site/rack/store-2"
  directory: "/var/lib/coffer"
  metaservers: ["192.0.2.1:9100"]
  token-file: "/etc/coffer/node.token"
disks: ["/disks/1", "/disks/2"]

advertise: "192.0.2.2"
s3:
  address: "0.0.0.0:9000"
admin:
  address: "0.0.0.0:9001"
# The gateway presents its node certificate, which renews itself. Clients trust it through ca.pem.
tls:
  enabled: true
  certificate: "/var/lib/coffer/gateway/keys/node.pem"
  key: "/var/lib/coffer/gateway/keys/node.pem"

rpc:
  address: "0.0.0.0:9100"
  advertise: "192.0.2.2"
raft:
  address: "0.0.0.0:9101"
  advertise: "192.0.2.2"
chunks:
  address: "0.0.0.0:9200"
  advertise: "192.0.2.2"
metaserver:
  admin: "127.0.0.1:9102"
dataserver:
  admin: "127.0.0.1:9202"
