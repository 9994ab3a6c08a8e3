{{/* Refuses values that contradict each other. The schema checks each value alone. */}}
{{- define "coffer.checkValues" -}}
{{- if eq (int .Values.replicas) 2 }}{{ fail "replicas must be 1, or 3 or more: two pods cannot spare either of them" }}{{ end -}}
{{- if and .Values.declaredState .Values.declaredStateSecret }}{{ fail "give declaredState or declaredStateSecret, not both" }}{{ end -}}
{{- if and (has (((.Values.config).tls).enabled | toString | lower) (list "true" "yes" "on")) (not .Values.tlsSecret) -}}
  {{- fail "config.tls.enabled needs tlsSecret, without which the probes use HTTP and no pod becomes ready" -}}
{{- end -}}
{{- include "coffer.checkStorage" . }}{{ include "coffer.checkLabels" . }}{{ include "coffer.checkPorts" . -}}
{{- include "coffer.checkHosts" . }}{{ include "coffer.checkMonitoring" . -}}
{{- end }}

{{- define "coffer.checkStorage" -}}
{{- $location := .Values.location | default dict -}}
{{- if eq (int .Values.replicas) 1 -}}
  {{- if .Values.persistence.disks }}{{ fail "persistence.disks needs replicas of 3 or more: a single node keeps its metadata and objects together" }}{{ end -}}
  {{- if or $location.siteLabel $location.rackLabel }}{{ fail "a label in location needs replicas of 3 or more: a single node has only one failure domain" }}{{ end -}}
{{- end -}}
{{- $volumes := list -}}
{{- range include "coffer.disks" . | fromYamlArray }}{{ $volumes = append $volumes .name }}{{ end -}}
{{- range .Values.extraEnv -}}
  {{- if and $volumes (eq .name "COFFER_DISKS") -}}
    {{- fail "persistence.disks would replace COFFER_DISKS of extraEnv, and the pods would start without those disks: remove the variable, or set persistence.disks to []" -}}
  {{- end -}}
{{- end -}}
{{- /* While the StatefulSet exists, Kubernetes itself refuses to drop a volume. */ -}}
{{- if and (not (has "objects-0" $volumes)) (not (lookup "apps/v1" "StatefulSet" .Release.Namespace (include "coffer.name" .))) (include "coffer.hasClaim" (list . "objects-0")) -}}
  {{- fail "the pods would start without their volumes objects-0: leave persistence.disks unset, or give it an item with the name objects. If those disks are drained and removed, delete their claims first" -}}
{{- end -}}
{{- $names := list -}}
{{- $classes := list "default" -}}
{{- range .Values.persistence.disks -}}
  {{- if has .name $names }}{{ fail (printf "persistence.disks has the name %s twice: give each item its own" .name) }}{{ end -}}
  {{- $names = append $names .name }}{{ $classes = append $classes .class -}}
{{- end -}}
{{- $small := get ((.Values.config).founding | default dict) "small-class" -}}
{{- if and $small (not (has (lower $small) $classes)) -}}
  {{- fail (printf "config.founding.small-class is %s, but no item of persistence.disks has that class" $small) -}}
{{- end -}}
{{- end }}

{{- define "coffer.checkLabels" -}}
{{- $own := list "app.kubernetes.io/name" "app.kubernetes.io/instance" "app.kubernetes.io/component" "app.kubernetes.io/version" "app.kubernetes.io/managed-by" -}}
{{- range $value := list "commonLabels" "podLabels" -}}
  {{- range $key, $_ := get $.Values $value | default dict -}}
    {{- if has $key $own }}{{ fail (printf "%s must not have %s, which the chart sets itself" $value $key) }}{{ end -}}
    {{- if has $key (list ($.Values.location).siteLabel ($.Values.location).rackLabel) -}}
      {{- fail (printf "%s must not have %s: it would hide the node's label, and give all pods the same location" $value $key) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{- define "coffer.checkPorts" -}}
{{- $taken := list 9000 9001 9100 9101 9102 9200 9202 -}}
{{- range $name, $port := omit (include "coffer.clientPorts" . | fromYaml) "s3" -}}
  {{- if has (int $port) $taken }}{{ fail (printf "%s.port is %d, which another listener of the pod has" $name (int $port)) }}{{ end -}}
  {{- $taken = append $taken (int $port) -}}
  {{- if (get ($.Values.config | default dict) $name | default dict).address -}}
    {{- fail (printf "%s.enabled sets the address itself: remove config.%s.address, and give %s.port" $name $name $name) -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{- define "coffer.checkHosts" -}}
{{- $hosts := .Values.hosts | default dict -}}
{{- $route := .Values.httpRoute | default dict -}}
{{- $publishes := or (.Values.tlsRoute).enabled (.Values.ingress).enabled $route.enabled -}}
{{- $named := or $hosts.s3 $hosts.swift $hosts.console -}}
{{- if and $publishes (not $named) }}{{ fail "tlsRoute, ingress and httpRoute need a name in hosts.s3, hosts.swift or hosts.console" }}{{ end -}}
{{- if and $named (not $publishes) }}{{ fail "nothing publishes the names in hosts: set tlsRoute.enabled, ingress.enabled or httpRoute.enabled" }}{{ end -}}
{{- if and $hosts.swift (not (.Values.swift).enabled) }}{{ fail "hosts.swift needs swift.enabled" }}{{ end -}}
{{- $seen := dict -}}
{{- range $kind, $names := $hosts -}}
  {{- range $names -}}
    {{- if hasKey $seen . }}{{ fail (printf "%s is in hosts.%s and hosts.%s, but a name leads to only one service" . (get $seen .) $kind) }}{{ end -}}
    {{- $_ := set $seen . $kind -}}
  {{- end -}}
{{- end -}}
{{- if (.Values.tlsRoute).enabled -}}
  {{- if $route.enabled }}{{ fail "enable tlsRoute or httpRoute, not both: a gateway either passes TLS through or ends it" }}{{ end -}}
  {{- if not .Values.tlsRoute.parentRefs }}{{ fail "tlsRoute.parentRefs must name a gateway" }}{{ end -}}
  {{- if not .Values.tlsSecret }}{{ fail "tlsRoute needs tlsSecret, because the pods themselves must serve HTTPS" }}{{ end -}}
{{- end -}}
{{- if $route.enabled -}}
  {{- if not $route.parentRefs }}{{ fail "httpRoute.parentRefs must name a gateway" }}{{ end -}}
  {{- if and .Values.tlsSecret (not $route.backendValidation) -}}
    {{- fail "with tlsSecret the pods serve HTTPS, so the gateway needs httpRoute.backendValidation to check their certificate" -}}
  {{- end -}}
  {{- if and $route.backendValidation (not .Values.tlsSecret) }}{{ fail "httpRoute.backendValidation needs tlsSecret, without which the pods serve HTTP" }}{{ end -}}
{{- end -}}
{{- if and $hosts.console (.Values.networkPolicy).enabled (not .Values.networkPolicy.admins) -}}
  {{- fail "the network policy would block hosts.console: name the proxy's pods in networkPolicy.admins" -}}
{{- end -}}
{{- end }}

{{- define "coffer.checkMonitoring" -}}
{{- $monitor := (.Values.monitoring).serviceMonitor | default dict -}}
{{- if and ((.Values.monitoring).rules).enabled (not $monitor.enabled) -}}
  {{- fail "monitoring.rules needs monitoring.serviceMonitor.enabled, because the rules watch the job that it makes" -}}
{{- end -}}
{{- if $monitor.enabled -}}
  {{- if and .Values.tlsSecret (not $monitor.tlsConfig) -}}
    {{- fail "Prometheus calls the pods by addresses that the certificate of tlsSecret lacks: give one of its names as monitoring.serviceMonitor.tlsConfig.serverName" -}}
  {{- end -}}
  {{- if and (.Values.networkPolicy).enabled (not .Values.networkPolicy.monitoring) -}}
    {{- fail "the network policy would block the ServiceMonitor: name the pods of Prometheus in networkPolicy.monitoring" -}}
  {{- end -}}
{{- end -}}
{{- end }}
