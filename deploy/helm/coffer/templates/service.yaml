{{- $name := include "coffer.name" . -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  {{- include "coffer.labels" . | nindent 2 }}
  {{- with .Values.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector: {{- include "coffer.selector" . | nindent 4 }}
  ports:
    - {name: s3, port: 9000, targetPort: s3}
---
# The console and the admin API have their own service, so that publishing S3 does not publish them.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-admin
  {{- include "coffer.labels" . | nindent 2 }}
spec:
  selector: {{- include "coffer.selector" . | nindent 4 }}
  ports:
    - {name: admin, port: 9001, targetPort: admin}
---
# The pods must find each other before they are ready, and while they terminate.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-peers
  {{- include "coffer.labels" . | nindent 2 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "coffer.selector" . | nindent 4 }}
