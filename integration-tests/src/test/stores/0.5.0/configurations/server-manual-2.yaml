s3:
  address: 0.0.0.0:443
  listen:
    http: 0.0.0.0:80
  transport: https-only
tls:
  enabled: true

outbound:
  proxy:
    url: http://proxy.example.com:3128
    user: coffer                          # only if the proxy asks for basic authentication
    except: [example.com, 10.0.0.0/8]     # reached directly

tracing:
  endpoint: https://collector.example.org:4318
  headers-file: /etc/coffer/trace-headers
  ca-file: /etc/coffer/collector-ca.pem

admin:
  console:
    metrics-from: [10.0.0.5, 10.1.0.0/16]
