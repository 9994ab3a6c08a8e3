{{- if (.Values.networkPolicy).enabled -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "coffer.name" . }}
  {{- include "coffer.labels" . | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{- include "coffer.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {{- include "coffer.selector" . | nindent 14 }}
    - ports:
        {{- range include "coffer.clientPorts" . | fromYaml }}
        - port: {{ . }}
        {{- end }}
      {{- with .Values.networkPolicy.clients }}
      from: {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- with .Values.networkPolicy.admins }}
    - ports:
        - port: 9001
      from: {{- toYaml . | nindent 8 }}
    {{- end }}
    {{- with .Values.networkPolicy.monitoring }}
    - ports:
        {{- range include "coffer.metricsPorts" $ | fromYaml }}
        - port: {{ . }}
        {{- end }}
      from: {{- toYaml . | nindent 8 }}
    {{- end }}
{{- end }}
