{{- $name := include "coffer.name" . -}}
{{- $monitoring := .Values.monitoring | default dict -}}
{{- $job := printf "coffer/%s/%s" .Release.Namespace .Release.Name -}}
{{- if ($monitoring.serviceMonitor).enabled }}
{{- $monitor := $monitoring.serviceMonitor }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $name }}
  {{- include "coffer.labelsWith" (list . $monitor.labels) | nindent 2 }}
spec:
  selector:
    matchLabels:
      {{- include "coffer.selector" . | nindent 6 }}
      app.kubernetes.io/component: metrics
  endpoints:
    {{- range $port, $_ := include "coffer.metricsPorts" . | fromYaml }}
    - port: {{ $port }}
      {{- with $monitor.interval }}
      interval: {{ . | quote }}
      {{- end }}
      {{- if and $.Values.tlsSecret (eq $port "admin") }}
      scheme: https
      tlsConfig: {{- toYaml $monitor.tlsConfig | nindent 8 }}
      {{- end }}
      relabelings:
        - {action: replace, targetLabel: job, replacement: {{ $job | quote }}}
        # The Operator adds this label, which would displace the one of the metrics coffer_http_*.
        - {action: labeldrop, regex: endpoint}
        # A pod keeps its name, but not its address.
        - action: replace
          sourceLabels: [__meta_kubernetes_pod_name]
          targetLabel: instance
          replacement: "${1}-{{ ternary (ternary "gateway" "server" (gt (int $.Values.replicas) 1)) $port (eq $port "admin") }}"
    {{- end }}
{{- end }}
{{- if ($monitoring.rules).enabled }}
{{- /* In a checkout, the two files are links, which "helm package" replaces by their content. */}}
{{- $groups := required "files/coffer-rules.yml has no rules: copy the chart with the content of its links" (.Files.Get "files/coffer-rules.yml" | fromYaml).groups }}
{{- $matcher := printf "job=%q" $job }}
{{- range $groups }}
{{- range .rules }}
{{- /* Each selector gets the job, so that the rules of two releases do not repeat each other. */}}
{{- $expr := regexReplaceAll `job=~"[^"]*",? *` .expr "" }}
{{- $expr = regexReplaceAll `\b(up|coffer_\w+)\b(?:\{([^}]*)\})?` $expr (printf "${1}{%s, ${2}}" $matcher) | replace ", }" "}" }}
{{- /* Prometheus has no target for a pod that is deleted or not scheduled. */}}
{{- if eq .alert "CofferAllProcessesDown" }}{{ $expr = printf "%s or absent(up{%s})" $expr $matcher }}{{ end }}
{{- $_ := set . "expr" $expr }}
{{- end }}
{{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  {{- include "coffer.labelsWith" (list . $monitoring.rules.labels) | nindent 2 }}
spec:
  groups: {{- toYaml $groups | nindent 4 }}
{{- end }}
{{- if ($monitoring.dashboard).enabled }}
{{- $dashboard := .Files.Get "files/coffer.json" }}
{{- $_ := required "files/coffer.json has no dashboard: copy the chart with the content of its links" (fromJson $dashboard).panels }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-dashboard
  {{- include "coffer.labelsWith" (list . (dig "labels" (dict "grafana_dashboard" "1") $monitoring.dashboard)) | nindent 2 }}
  {{- with $monitoring.dashboard.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
data:
  coffer.json: {{ toJson $dashboard }}
{{- end }}
