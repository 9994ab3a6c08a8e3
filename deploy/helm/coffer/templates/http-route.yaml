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
    {{- /* A client may have signed its own Accept-Encoding, so only the other requests get one. */}}
    {{- range $requests := ternary (list "all") (list "withEncoding" "others") (not $route.keepCompressed) }}
    - matches:
        - path: {type: PathPrefix, value: /}
          {{- if eq $requests "withEncoding" }}
          headers: [{type: RegularExpression, name: Accept-Encoding, value: ".*"}]
          {{- end }}
      {{- if eq $requests "others" }}
      filters:
        - {type: RequestHeaderModifier, requestHeaderModifier: {set: [{name: Accept-Encoding, value: identity}]}}
      {{- end }}
      backendRefs:
        - {name: {{ $target.service }}, port: {{ $target.port }}}
      {{- with dig "requestTimeout" "0s" $route }}
      timeouts: {request: {{ . | quote }}}
      {{- end }}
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
