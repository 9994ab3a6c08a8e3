{{- $name := include "coffer.name" . -}}
{{- $https := and .Values.tlsSecret (or (.Values.ingress).enabled (.Values.httpRoute).enabled) -}}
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
    {{- range $port, $number := include "coffer.clientPorts" . | fromYaml }}
    - {name: {{ $port }}, port: {{ $number }}, targetPort: {{ $port }}{{ if and $https (ne $port "sftp") }}, appProtocol: https{{ end }}}
    {{- end }}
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
    - {name: admin, port: 9001, targetPort: admin{{ if $https }}, appProtocol: https{{ end }}}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-metrics
  {{- include "coffer.labelsWith" (list . (dict "app.kubernetes.io/component" "metrics")) | nindent 2 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "coffer.selector" . | nindent 4 }}
  ports:
    {{- range $port, $number := include "coffer.metricsPorts" . | fromYaml }}
    - {name: {{ $port }}, port: {{ $number }}, targetPort: {{ $port }}}
    {{- end }}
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
