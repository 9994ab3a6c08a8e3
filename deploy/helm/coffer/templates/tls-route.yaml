{{- if (.Values.tlsRoute).enabled -}}
{{- range include "coffer.published" . | fromYamlArray }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: TLSRoute
metadata:
  name: {{ include "coffer.name" $ }}-{{ .kind }}
  {{- include "coffer.labels" $ | nindent 2 }}
  {{- with $.Values.tlsRoute.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  parentRefs: {{- toYaml $.Values.tlsRoute.parentRefs | nindent 4 }}
  hostnames: {{- toYaml .hosts | nindent 4 }}
  rules:
    - backendRefs:
        - {name: {{ .service }}, port: {{ .port }}}
{{- end }}
{{- end }}
