# A gateway: speaks S3. Stateless: any number, behind a load balancer.
# Every key has a default; docs/reference/configuration.md explains them all.

node:
  # Unique in the cluster.
  name: gateway-1
  # site/rack/host: the nearest copy is read first.
  location: site-1/rack-1/host-1
  # Certificate and keys.
  directory: /var/lib/coffer/gateway
  # Some of the cluster's metaservers.
  metaservers: ["metaserver-1:9100", "metaserver-2:9100", "metaserver-3:9100"]
  # Made by 'coffer admin token create --role gateway --bare'; used once.
  token-file: /etc/coffer/gateway.token

# The host name under which others see it in the cluster map; by default this machine's.
#advertise: gateway-1.example.org

s3:
  address: 0.0.0.0:9000
  # With s3.example.org, photos.s3.example.org means the bucket photos.
  domains: []
  # Load balancers that say by the PROXY protocol, version 2, whose connections they pass on: addresses and ranges such as 10.1.0.0/16. They must
  # say it on every connection.
  #proxies: [10.0.0.5]

# Admin interface, health and metrics.
admin:
  address: 127.0.0.1:9001

tls:
  # HTTPS at both addresses. Without a certificate and key the gateway makes one for itself.
  enabled: false
  #certificate: /etc/coffer/tls/chain.pem
  #key: /etc/coffer/tls/key.pem

# How long it goes on serving after SIGTERM, while /readyz says 503: longer than the load balancer takes to notice.
shutdown:
  drain: 3s

# Objects are always encrypted. Your own key, 32 bytes in base64 (openssl rand -base64 32), replaces the built-in one. Without it, they are then lost.
# docs/use/encryption.md
#encryption:
#  root-key-file: /etc/coffer/root.key

# The audit log is written to files in node.directory. It can go to syslog or a webhook as well: docs/operate/audit.md
#audit:
#  syslog:
#    address: tls://logs.example.org:6514

# Where traces of requests go, by OTLP over HTTP; without it nothing is traced.
#tracing:
#  endpoint: http://collector.example.org:4318
#  sample: 0.01
