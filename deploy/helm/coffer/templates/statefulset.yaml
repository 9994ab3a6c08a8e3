{{- include "coffer.checkValues" . -}}
{{- $name := include "coffer.name" . -}}
{{- $cluster := gt (int .Values.replicas) 1 -}}
{{- $component := ternary "node" "server" $cluster -}}
{{- $domain := printf "%s-peers.%s.svc.%s" $name .Release.Namespace .Values.clusterDomain -}}
{{- /* Always the first three, so that adding pods restarts none. */ -}}
{{- $peers := list (printf "%s-0.%s" $name $domain) (printf "%s-1.%s" $name $domain) (printf "%s-2.%s" $name $domain) -}}
{{- $scheme := ternary "HTTP" "HTTPS" (empty .Values.tlsSecret) -}}
{{- $disks := include "coffer.disks" . | fromYamlArray -}}
{{- /* A single node with two volumes splits its key, and needs a third place to survive the loss of any one. */ -}}
{{- $state := list -}}
{{- if and $disks (not $cluster) }}{{ $state = list (dict "name" "state" "size" "1Gi" "storageClass" .Values.persistence.storageClass) }}{{ end -}}
{{- $ports := include "coffer.clientPorts" . | fromYaml -}}
{{- $levels := dict "site" (.Values.location).siteLabel "rack" (.Values.location).rackLabel -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  {{- include "coffer.labels" . | nindent 2 }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ $name }}-peers
  podManagementPolicy: Parallel
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
  selector:
    matchLabels:
      {{- include "coffer.selector" . | nindent 6 }}
      # A selector is immutable, so Kubernetes refuses to turn a single node into a cluster, or back.
      app.kubernetes.io/component: {{ $component }}
  template:
    metadata:
      labels:
        {{- include "coffer.selector" . | nindent 8 }}
        app.kubernetes.io/component: {{ $component }}
        {{- with mergeOverwrite (dict) (.Values.commonLabels | default dict) (.Values.podLabels | default dict) }}{{ toYaml . | nindent 8 }}{{ end }}
      annotations:
        checksum/config: {{ list .Values.config .Values.declaredState | toJson | sha256sum | quote }}
        {{- with .Values.podAnnotations }}{{ toYaml . | nindent 8 }}{{ end }}
    spec:
      serviceAccountName: {{ $name }}
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ add 120 (ternary .Values.restartWaitSeconds 0 $cluster) }}
      securityContext: {{- toYaml .Values.podSecurityContext | nindent 8 }}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ . | quote }}
        {{- end }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . | quote }}
      {{- end }}
      affinity: {{- include "coffer.affinity" . | nindent 8 }}
      {{- with .Values.topologySpreadConstraints }}
      topologySpreadConstraints:
        {{- range . }}
        - {{ set (deepCopy .) "labelSelector" (.labelSelector | default (dict "matchLabels" (include "coffer.selector" $ | fromYaml))) | toJson }}
        {{- end }}
      {{- end }}
      initContainers:
        - name: prepare
          {{- include "coffer.container" . | nindent 10 }}
          command:
            - coffer
            - pod
            - --name=$(POD_NAME)
            - --secret={{ $name }}
            {{- if $cluster }}
            - --peers={{ join "," $peers }}
            - --node=$(NODE_NAME)
            {{- end }}
            {{- range $level, $label := $levels }}
            {{- if $label }}
            - --{{ $level }}-label={{ $label }}
            - --{{ $level }}=$(POD_{{ upper $level }})
            {{- end }}
            {{- end }}
            {{- range $disks }}
            - --disk=/disks/{{ .name }}={{ .class }}
            {{- end }}
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            {{- if $cluster }}
            - name: NODE_NAME
              valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
            {{- end }}
            {{- range $level, $label := $levels }}
            {{- if $label }}
            - name: POD_{{ upper $level }}
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['{{ $label }}']"}}
            {{- end }}
            {{- end }}
            {{- with .Values.existingSecret }}{{ include "coffer.rootKey" . | nindent 12 }}{{ end }}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: run, mountPath: /run/coffer}
            - {name: tmp, mountPath: /tmp}
            {{- /* It shows the value recovery. Other pods go without it, so that a newer chart alone does not restart them. */}}
            {{- if or $disks .Values.recovery }}
            - {name: config, mountPath: /config, readOnly: true}
            {{- end }}
            # Only this container reaches the Kubernetes API.
            - {name: account, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
      containers:
        - name: coffer
          {{- include "coffer.container" . | nindent 10 }}
          {{- if $cluster }}
          command: [sh, /config/pod.sh, start]
          lifecycle:
            preStop:
              exec:
                command: [sh, /config/pod.sh, await-turn, {{ int .Values.restartWaitSeconds | quote }}]
          {{- else }}
          command: [coffer, server, /data/store{{ range $disks }}, /disks/{{ .name }}/store{{ end }}, --config, /config/coffer.yaml{{ if .Values.recovery }}, --accept-older-metadata{{ end }}]
          {{- end }}
          env:
            {{- include "coffer.rootKey" (.Values.existingSecret | default $name) | nindent 12 }}
            - {name: COFFER_S3_ADDRESS, value: "0.0.0.0:9000"}
            - {name: COFFER_ADMIN_ADDRESS, value: "0.0.0.0:9001"}
            {{- if $cluster }}
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - {name: COFFER_NODE_DIRECTORY, value: /data/node}
            {{- if not $disks }}
            - {name: COFFER_DISKS, value: /data/disk}
            {{- end }}
            - {name: COFFER_NODE_METASERVERS, value: "{{ join ":9100," $peers }}:9100"}
            - {name: COFFER_READY_AFTER_CATCH_UP, value: "true"}
            - {name: COFFER_RPC_ADDRESS, value: "0.0.0.0:9100"}
            - {name: COFFER_RAFT_ADDRESS, value: "0.0.0.0:9101"}
            - {name: COFFER_METASERVER_ADMIN, value: "0.0.0.0:9102"}
            - {name: COFFER_CHUNKS_ADDRESS, value: "0.0.0.0:9200"}
            - {name: COFFER_DATASERVER_ADMIN, value: "0.0.0.0:9202"}
            {{- range list "COFFER_ADVERTISE" "COFFER_RPC_ADVERTISE" "COFFER_RAFT_ADVERTISE" "COFFER_CHUNKS_ADVERTISE" }}
            - {name: {{ . }}, value: "$(POD_NAME).{{ $domain }}"}
            {{- end }}
            {{- end }}
            {{- range $port, $number := omit $ports "s3" }}
            - {name: COFFER_{{ upper $port }}_ADDRESS, value: "0.0.0.0:{{ $number }}"}
            {{- end }}
            {{- if .Values.tlsSecret }}
            - {name: COFFER_TLS_ENABLED, value: "true"}
            - {name: COFFER_TLS_CERTIFICATE, value: /tls/tls.crt}
            - {name: COFFER_TLS_KEY, value: /tls/tls.key}
            {{- end }}
            {{- if or .Values.declaredState .Values.declaredStateSecret }}
            - {name: COFFER_DECLARED_STATE, value: {{ ternary "/config" "/declared" (empty .Values.declaredStateSecret) }}/state.yaml}
            {{- end }}
            {{- with .Values.extraEnv }}{{ toYaml . | nindent 12 }}{{ end }}
          ports:
            {{- range $port, $number := $ports }}
            - {name: {{ $port }}, containerPort: {{ $number }}}
            {{- end }}
            - {name: admin, containerPort: 9001}
            {{- if $cluster }}
            - {name: metaserver, containerPort: 9102}
            - {name: dataserver, containerPort: 9202}
            {{- end }}
          # A start may wait for other pods or recover for long, and a restart would not help, so this probe never gives up.
          startupProbe:
            httpGet: {path: /healthz, port: admin, scheme: {{ $scheme }}}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 100000000
          livenessProbe:
            httpGet: {path: /healthz, port: admin, scheme: {{ $scheme }}}
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: admin, scheme: {{ $scheme }}}
            periodSeconds: 2
            timeoutSeconds: 5
          volumeMounts:
            - {name: data, mountPath: /data}
            {{- range $disks }}
            - {name: {{ .name }}, mountPath: /disks/{{ .name }}{{ if .mountedByNode }}, mountPropagation: HostToContainer{{ end }}}
            {{- end }}
            {{- if $state }}
            - {name: state, mountPath: /state}
            {{- end }}
            - {name: run, mountPath: /run/coffer, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            - {name: config, mountPath: /config, readOnly: true}
            {{- if .Values.tlsSecret }}
            - {name: tls, mountPath: /tls, readOnly: true}
            - {name: config, mountPath: /etc/coffer/admin.properties, subPath: admin.properties, readOnly: true}
            {{- end }}
            {{- if .Values.declaredStateSecret }}
            - {name: declared, mountPath: /declared, readOnly: true}
            {{- end }}
            {{- with .Values.extraVolumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
      volumes:
        - {name: run, emptyDir: {medium: Memory, sizeLimit: 1Mi}}
        - {name: tmp, emptyDir: {}}
        - {name: config, secret: {secretName: {{ $name }}-config}}
        - name: account
          projected:
            sources:
              - serviceAccountToken: {path: token}
              - configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}
              - downwardAPI: {items: [{path: namespace, fieldRef: {fieldPath: metadata.namespace}}]}
        {{- with .Values.tlsSecret }}
        - {name: tls, secret: {secretName: {{ . | quote }}}}
        {{- end }}
        {{- with .Values.declaredStateSecret }}
        - {name: declared, secret: {secretName: {{ . | quote }}}}
        {{- end }}
        {{- with .Values.extraVolumes }}{{ toYaml . | nindent 8 }}{{ end }}
  volumeClaimTemplates:
    {{- range prepend (concat $disks $state) (merge (dict "name" "data") .Values.persistence) }}
    - metadata:
        name: {{ .name }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .storageClass }}
        storageClassName: {{ . | quote }}
        {{- end }}
        resources:
          requests:
            storage: {{ .size | quote }}
    {{- end }}
