{{- include "checkValues" . }}
{{- include "checkUpgrade" . }}
{{- /* helm upgrade --reuse-values does not apply the defaults of values that the previous chart lacked. */}}
{{- $stopTimeout := int (hasKey .Values "stopTimeoutSeconds" | ternary .Values.stopTimeoutSeconds 600) -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "labels" . | nindent 4 }}
  annotations:
    matriarch/values: {{ include "valuesDigest" . | quote }}
spec:
  serviceName: {{ .Release.Name }}-servers
  replicas: {{ .Values.replicas }}
  # Start all pods at once. The first pod alone has no quorum and never becomes ready, so the second would wait forever.
  podManagementPolicy: Parallel
  # An update restarts one pod at a time and waits until it is ready. It ignores pods with lower ordinals, so may-stop checks them.
  # With an explicit partition, a broken pod that you delete during an update comes back with the new template.
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
  selector:
    matchLabels: {{- include "labels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "labels" . | nindent 8 }}
      annotations:
        # Each pod keeps the configuration that it was created with, so a mistake reaches only the first pod of an update.
        matriarch/zoo.cfg: |
          {{- include "zooCfg" . | trim | nindent 10 }}
        matriarch/servers: {{ .Values.replicas | quote }}
        # For annotation-based Prometheus discovery.
        prometheus.io/scrape: "true"
        prometheus.io/port: "8080"
        prometheus.io/path: /metrics
    spec:
      {{- include "podSettings" . | nindent 6 }}
      # This includes the wait in may-stop. On SIGTERM, a leader transfers leadership, which takes at most 2 s, and then closes its files.
      {{- /* An idle pod has nothing to finish, and would wait this long if it missed a SIGTERM while it started. */}}
      terminationGracePeriodSeconds: {{ if .Values.maintenance }}1{{ else }}{{ add $stopTimeout 30 }}{{ end }}
      {{- with .Values.topologySpreadConstraints }}
      topologySpreadConstraints:
        {{- range . }}
        - {{ merge (deepCopy .) (hasKey . "labelSelector" | ternary dict (dict "labelSelector" (dict "matchLabels" (include "labels" $ | fromYaml)))) | toJson }}
        {{- end }}
      {{- end }}
      affinity:
        podAntiAffinity:
          {{- if .Values.oneServerPerNode }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {{- include "labels" . | nindent 18 }}
          {{- end }}
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: topology.kubernetes.io/zone
                labelSelector:
                  matchLabels: {{- include "labels" . | nindent 20 }}
      {{- if not .Values.maintenance }}
      initContainers:
        # An empty or newly added server waits until it can no longer outvote the servers that have the data.
        - name: may-join
          command: [may-join, {{ .Values.founders | quote }}]
          {{- include "containerSettings" . | nindent 10 }}
            - {name: data, mountPath: /data}
      {{- end }}
      containers:
        - name: server
          {{- include "containerSettings" . | nindent 10 }}
            - {name: data, mountPath: /data}
          env:
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
            # The server id is the pod's ordinal plus 1.
            - {name: ZOO_MY_ID, value: ordinal}
            - {name: ZK_SERVER_HEAP, value: {{ include "heapMegabytes" . | quote }}}
            {{- with include "jvmOptions" . }}
            - {name: JVMFLAGS, value: {{ quote . }}}
            {{- end }}
          ports:
            {{- if not .Values.tls.only }}
            - {name: client, containerPort: 2181}
            {{- end }}
            {{- if .Values.tls.secret }}
            - {name: secure-client, containerPort: 2281}
            {{- end }}
            - {name: quorum, containerPort: 2888}
            - {name: election, containerPort: 3888}
            - {name: admin, containerPort: 8080}
          # Ready means serving, which requires a quorum. This keeps a rolling update from stopping all servers.
          readinessProbe:
            httpGet: {path: /readyz, port: admin}
            periodSeconds: 5
          {{- if .Values.maintenance }}
          # The entrypoint writes myid. The pod is never ready, so an update does not continue to the next one.
          args: {{ include "idleCommand" . }}
          {{- else }}
          # A server that is starting or has no quorum counts as alive, because a restart would not help.
          livenessProbe:
            httpGet: {path: /livez, port: admin}
            initialDelaySeconds: 10
            periodSeconds: 10
            failureThreshold: 6
          # A deleted pod keeps running while the quorum depends on its server.
          lifecycle:
            preStop:
              exec:
                command: [may-stop, {{ $stopTimeout | quote }}, /proc/1/fd/1]
          {{- end }}
      volumes:
        - name: config
          downwardAPI:
            items:
              - {path: zoo.cfg, fieldRef: {fieldPath: "metadata.annotations['matriarch/zoo.cfg']"}}
        {{- include "volumes" . | nindent 8 }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.class }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.storage.size }}
