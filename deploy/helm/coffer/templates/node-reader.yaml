{{- $location := .Values.location | default dict -}}
{{- if and (or $location.siteLabel $location.rackLabel) (dig "createClusterRole" true $location) -}}
{{- $name := include "coffer.name" . -}}
{{- $metadata := set (omit (include "coffer.labels" . | fromYaml) "namespace") "name" (printf "coffer:%s:%s" .Release.Namespace $name) -}}
# The init container reads the labels of its node. A role cannot name that node in advance.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {{- toYaml $metadata | nindent 2 }}
rules:
  - {apiGroups: [""], resources: [nodes], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {{- toYaml $metadata | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $metadata.name | quote }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}, namespace: {{ .Release.Namespace | quote }}}
{{- end }}
