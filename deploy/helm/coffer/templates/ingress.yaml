{{- if (.Values.ingress).enabled -}}
{{- $published := include "coffer.published" . | fromYamlArray -}}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "coffer.name" . }}
  {{- include "coffer.labels" . | nindent 2 }}
  {{- with .Values.ingress.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ . | quote }}
  {{- end }}
  {{- with .Values.ingress.tlsSecret }}
  tls:
    - secretName: {{ . | quote }}
      hosts:
        {{- range $published }}{{ toYaml .hosts | nindent 8 }}{{ end }}
  {{- end }}
  rules:
    {{- range $target := $published }}
    {{- range .hosts }}
    - host: {{ . | quote }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service: {name: {{ $target.service }}, port: {name: {{ $target.portName }}}}
    {{- end }}
    {{- end }}
{{- end }}
