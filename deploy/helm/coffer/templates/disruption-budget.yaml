{{- if gt (int .Values.replicas) 1 -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "coffer.name" . }}
  {{- include "coffer.labels" . | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "coffer.selector" . | nindent 6 }}
{{- end }}
