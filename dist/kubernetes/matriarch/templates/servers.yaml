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
        # Restarts the servers when zoo.cfg changes.
        matriarch/config: {{ include (print .Template.BasePath "/config.yaml") . | sha256sum | trunc 16 | quote }}
        # For annotation-based Prometheus discovery.
        prometheus.io/scrape: "true"
        prometheus.io/port: "8080"
        prometheus.io/path: /metrics
    spec:
      automountServiceAccountToken: false
      # This includes the wait in may-stop. On SIGTERM, a leader transfers leadership, which takes at most 2 s, and then closes its files.
      terminationGracePeriodSeconds: {{ add $stopTimeout 30 }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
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
      initContainers:
        # A newly added server waits until it can no longer outvote the servers that have the data.
        - name: may-join
          image: {{ .Values.image }}
          command: [may-join, {{ .Values.founders | quote }}]
          resources: {{- toYaml .Values.resources | nindent 12 }}
          securityContext: &confined
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts: &volumes
            - {name: config, mountPath: /conf}
            - {name: data, mountPath: /data}
            {{- if .Values.tls.secret }}
            - {name: tls, mountPath: /tls, readOnly: true}
            {{- end }}
            {{- if .Values.login.secret }}
            - {name: login, mountPath: /login, readOnly: true}
            {{- end }}
            # The server extracts its native socket library into this directory.
            - {name: tmp, mountPath: /tmp}
      containers:
        - name: server
          image: {{ .Values.image }}
          env:
            # The server id is the pod's ordinal plus 1.
            - {name: ZOO_MY_ID, value: ordinal}
            - {name: ZK_SERVER_HEAP, value: {{ .Values.heapMegabytes | quote }}}
            {{- if .Values.login.secret }}
            - {name: JVMFLAGS, value: -Djava.security.auth.login.config=/login/jaas.conf}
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
          # A deleted pod keeps running while the quorum depends on its server.
          lifecycle:
            preStop:
              exec:
                command: [may-stop, {{ $stopTimeout | quote }}, /proc/1/fd/1]
          # Ready means serving, which requires a quorum. This keeps a rolling update from stopping all servers.
          readinessProbe:
            httpGet: {path: /readyz, port: admin}
            periodSeconds: 5
          # A server that is starting or has no quorum counts as alive, because a restart would not help.
          livenessProbe:
            httpGet: {path: /livez, port: admin}
            initialDelaySeconds: 10
            periodSeconds: 10
            failureThreshold: 6
          resources: {{- toYaml .Values.resources | nindent 12 }}
          securityContext: *confined
          volumeMounts: *volumes
      volumes:
        - name: config
          configMap: {name: {{ .Release.Name }}}
        {{- with .Values.tls.secret }}
        - name: tls
          secret: {secretName: {{ . }}}
        {{- end }}
        {{- with .Values.login.secret }}
        - name: login
          secret: {secretName: {{ . }}}
        {{- end }}
        - name: tmp
          emptyDir: {}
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
