# The roles of this host. Restart coffer-node after a change. See docs/deploy/node.md.
roles: [metaserver, gateway, dataserver]
node:
  name: "store-1"
  location: "site/rack/store-1"
  directory: "/var/lib/coffer"
  metaservers: ["192.0.2.1:9100"]
initialize: true
founding:
  protection: replica-3
disks: ["/disks/1", "/disks/2"]

advertise: "192.0.2.1"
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
  advertise: "192.0.2.1"
raft:
  address: "0.0.0.0:9101"
  advertise: "192.0.2.1"
chunks:
  address: "0.0.0.0:9200"
  advertise: "192.0.2.1"
metaserver:
  admin: "127.0.0.1:9102"
dataserver:
  admin: "127.0.0.1:9202"
