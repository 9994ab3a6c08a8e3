tracing:
  endpoint: http://collector:4318
  sample: 0.01
