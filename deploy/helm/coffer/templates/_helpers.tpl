{{/*
"helm upgrade --reuse-values" gives the templates only the values of the former chart. So they read a newer section as (.Values.section).key,
which is empty if the section is missing, and repeat each default that is not empty.
*/}}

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
  {{- with .Values.commonLabels }}{{ toYaml . | nindent 2 }}{{ end }}
{{- end }}

{{/* The arguments are the root context and further labels, which replace common ones. */}}
{{- define "coffer.labelsWith" -}}
{{- $metadata := include "coffer.labels" (first .) | fromYaml -}}
{{- toYaml (mergeOverwrite $metadata (dict "labels" (last . | default dict))) -}}
{{- end }}

{{/* The ports for clients, by their names. */}}
{{- define "coffer.clientPorts" -}}
s3: 9000
{{- if (.Values.sftp).enabled }}
sftp: {{ .Values.sftp.port | default 8022 }}
{{- end }}
{{- if (.Values.swift).enabled }}
swift: {{ .Values.swift.port | default 8080 }}
{{- end }}
{{- end }}

{{/* The ports with metrics, by their names. */}}
{{- define "coffer.metricsPorts" -}}
admin: 9001
{{- if gt (int .Values.replicas) 1 }}
metaserver: 9102
dataserver: 9202
{{- end }}
{{- end }}

{{/*
Not empty if the pods get the volume "objects-0" by default. An installed release keeps its volumes, because claim templates cannot change, and so does one
whose claims outlived it. "helm template" sees neither, but Kubernetes then refuses the change, and "data" stays in use beside an added volume.
*/}}
{{- define "coffer.hasDefaultDisk" -}}
{{- if not (kindIs "slice" .Values.persistence.disks) -}}
{{- $name := include "coffer.name" . -}}
{{- $set := lookup "apps/v1" "StatefulSet" .Release.Namespace $name -}}
{{- if $set -}}
  {{- range $set.spec.volumeClaimTemplates }}{{ if eq .metadata.name "objects-0" }}yes{{ end }}{{ end -}}
{{- else if or (include "coffer.hasClaim" (list . "objects-0")) (not (include "coffer.hasClaim" (list . "data"))) -}}
  yes
{{- end -}}
{{- end -}}
{{- end }}

{{/* The arguments are the root context and the name of a volume. Not empty if the first pod has a claim for it that is not being deleted. */}}
{{- define "coffer.hasClaim" -}}
{{- $claim := lookup "v1" "PersistentVolumeClaim" (first .).Release.Namespace (printf "%s-%s-0" (last .) (include "coffer.name" (first .))) -}}
{{- if and $claim (not $claim.metadata.deletionTimestamp) }}yes{{ end -}}
{{- end }}

{{/* One item for each further volume of a pod. */}}
{{- define "coffer.disks" -}}
{{- $groups := .Values.persistence.disks -}}
{{- if include "coffer.hasDefaultDisk" . -}}
{{- $groups = list (dict "name" "objects" "size" .Values.persistence.size "storageClass" .Values.persistence.storageClass) -}}
{{- end -}}
{{- range $group := $groups }}
{{- range until (int ($group.count | default 1)) }}
- {{ dict "name" (printf "%s-%d" $group.name .) "size" $group.size "storageClass" $group.storageClass "class" ($group.class | default "default") "mountedByNode" $group.mountedByNode | toJson }}
{{- end }}
{{- else }}
[]
{{- end }}
{{- end }}

{{/* One item for each service that has host names. */}}
{{- define "coffer.published" -}}
{{- $name := include "coffer.name" . -}}
{{- $all := list -}}
{{- range $kind, $hosts := .Values.hosts -}}
{{- if $hosts -}}
{{- $console := eq $kind "console" -}}
{{- $port := ternary 9001 (get (include "coffer.clientPorts" $ | fromYaml) $kind) $console -}}
{{- $all = append $all (dict "kind" $kind "hosts" $hosts "service" (ternary (printf "%s-admin" $name) $name $console) "portName" (ternary "admin" $kind $console) "port" $port) -}}
{{- end -}}
{{- end -}}
{{- toYaml $all -}}
{{- end }}

{{- define "coffer.affinity" -}}
{{- $affinity := deepCopy (.Values.affinity | default dict) -}}
{{- $anti := $affinity.podAntiAffinity | default dict -}}
{{- $term := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" (dict "matchLabels" (include "coffer.selector" . | fromYaml)) -}}
{{- $key := printf "%sDuringSchedulingIgnoredDuringExecution" .Values.spread -}}
{{- $own := ternary $term (dict "weight" 100 "podAffinityTerm" $term) (eq .Values.spread "required") -}}
{{- toYaml (set $affinity "podAntiAffinity" (set $anti $key (prepend (get $anti $key | default list) $own))) -}}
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
