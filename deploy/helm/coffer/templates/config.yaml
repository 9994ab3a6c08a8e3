{{- $name := include "coffer.name" . -}}
# A secret, because settings and declared users may include passwords.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}-config
  {{- include "coffer.labels" . | nindent 2 }}
data:
  coffer.yaml: {{ toYaml .Values.config | b64enc }}
  pod.sh: {{ .Files.Get "files/pod.sh" | b64enc }}
  {{- with .Values.declaredState }}
  state.yaml: {{ toYaml . | b64enc }}
  {{- end }}
