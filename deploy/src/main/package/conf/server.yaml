# Everything in one process. Every key has a default; docs/reference/configuration.md explains them all.

# One directory for each disk; each also keeps the metadata, and the key or a share of it.
directories:
  - /var/lib/coffer/server

s3:
  address: 127.0.0.1:9000

admin:
  address: 127.0.0.1:9001

tls:
  enabled: false

storage:
  # Copies (replica-1 to replica-5) or an erasure code (ec-K+M) for buckets without a policy of their own.
  # Empty: one copy on each of up to three disks, and ec-4+2 for a new store of eight or more.
  protection: ""

# Objects are always encrypted. Your own key, 32 bytes in base64 (openssl rand -base64 32), replaces the built-in one. Without it, they are then lost.
# docs/use/encryption.md
#encryption:
#  root-key-file: /etc/coffer/root.key

# Where traces of requests go, by OTLP over HTTP; without it nothing is traced.
#tracing:
#  endpoint: http://collector.example.org:4318
#  sample: 0.01
