{{/* The limit leaves room in a node's name for the ordinal, the volume's id and the role. */}}
{{- define "coffer.name" -}}
{{- $name := ternary .Release.Name (printf "%s-coffer" .Release.Name) (contains "coffer" .Release.Name) -}}
{{- if gt (len $name) 38 }}{{ fail (printf "the name %s has more than 38 characters: choose a shorter release name" $name) }}{{ end -}}
{{- $name -}}
{{- end }}

{{/* These labels end up in immutable fields, so they hold no version. */}}
{{- define "coffer.selector" -}}
app.kubernetes.io/name: coffer
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "coffer.labels" -}}
namespace: {{ .Release.Namespace | quote }}
labels:
  {{- include "coffer.selector" . | nindent 2 }}
  app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
  app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{- define "coffer.container" -}}
image: {{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
resources: {{- toYaml .Values.resources | nindent 2 }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
terminationMessagePolicy: FallbackToLogsOnError
{{- end }}

{{/* The argument is the name of the secret. */}}
{{- define "coffer.rootKey" -}}
- name: COFFER_ROOT_ACCESS_KEY
  valueFrom: {secretKeyRef: {name: {{ . | quote }}, key: access-key}}
- name: COFFER_ROOT_SECRET_KEY
  valueFrom: {secretKeyRef: {name: {{ . | quote }}, key: secret-key}}
{{- end }}
