{{- if (.Values.httpRoute).enabled -}}
{{- $name := include "coffer.name" . -}}
{{- $route := .Values.httpRoute -}}
{{- range $target := include "coffer.published" . | fromYamlArray }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: {{ $name }}-{{ .kind }}
  {{- include "coffer.labels" $ | nindent 2 }}
  {{- with $route.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  parentRefs: {{- toYaml $route.parentRefs | nindent 4 }}
  hostnames: {{- toYaml .hosts | nindent 4 }}
  rules:
    - backendRefs:
        - {name: {{ .service }}, port: {{ .port }}}
      {{- with dig "requestTimeout" "0s" $route }}
      timeouts: {request: {{ . | quote }}}
      {{- end }}
{{- with $route.backendValidation }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: BackendTLSPolicy
metadata:
  name: {{ $name }}-{{ $target.kind }}
  {{- include "coffer.labels" $ | nindent 2 }}
spec:
  targetRefs:
    - {group: "", kind: Service, name: {{ $target.service }}, sectionName: {{ $target.portName }}}
  validation: {{- toYaml . | nindent 4 }}
{{- end }}
{{- end }}
{{- end }}
