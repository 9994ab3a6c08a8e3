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
  {{- if .Values.recovery }}
  # It is a file, so that the value can be withdrawn without a restart.
  recovery: ""
  {{- end }}
  {{- if .Values.tlsSecret }}
  # The defaults of 'coffer admin'. The certificate does not name the loopback address, so the command expects exactly this one.
  admin.properties: {{ "address=https://127.0.0.1:9001\nca=/tls/tls.crt\npinned=true\n" | b64enc }}
  {{- end }}
  {{- with .Values.declaredState }}
  state.yaml: {{ toYaml . | b64enc }}
  {{- end }}
