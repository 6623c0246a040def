{{- if (.Values.backup).enabled }}
{{- /* helm upgrade --reuse-values does not apply the defaults of values that the previous chart lacked. */}}
{{- $backup := .Values.backup }}
{{- $policy := "Parallel" }}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (print .Release.Name "-backup") }}
{{- include "checkStorage" (dict "set" . "name" "backup.size" "size" ($backup.size | default "32Gi")) }}
{{- /* The policy of an existing StatefulSet cannot be changed. NOTES.txt says how to replace it. */}}
{{- $policy = .spec.podManagementPolicy }}
{{- end -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}-backup
  namespace: {{ .Release.Namespace }}
  labels: {{- include "backupLabels" . | nindent 4 }}
spec:
  serviceName: {{ .Release.Name }}-backup
  replicas: 1
  # With OrderedReady, an update would wait for the broken pod that it is meant to replace.
  podManagementPolicy: {{ $policy }}
  selector:
    matchLabels: {{- include "backupLabels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "backupLabels" . | nindent 8 }}
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "8080"
        prometheus.io/path: /metrics
    spec:
      {{- include "podSettings" . | nindent 6 }}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {{- include "labels" . | nindent 20 }}
      containers:
        - name: backup
          {{- include "containerSettings" . | nindent 10 }}
            - {name: backup, mountPath: /backup}
          {{- if .Values.maintenance }}
          command: {{ include "idleCommand" . }}
          {{- else }}
          # The command reads zoo.cfg again when it finds no leader, so it follows a change of replicas without a restart.
          command: [matriarch, backup, --follow, --config, /conf/zoo.cfg, --to, /backup/data, --metrics, "0.0.0.0:8080"]
          args:
            - --retain={{ $backup.retain | default "7d" }}
            - --snapshot-every={{ $backup.snapshotEvery | default "6h" }}
            {{- if $backup.allowRestored }}
            - --allow-restored
            {{- end }}
          {{- end }}
          env:
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
            - name: JVMFLAGS
              value: {{ printf "-Xmx%sm %s" (include "heapMegabytes" .) (include "jvmOptions" .) | trim | quote }}
          ports:
            - {name: metrics, containerPort: 8080}
          # Ready means that the backup is current.
          readinessProbe:
            httpGet: {path: /readyz, port: metrics}
            periodSeconds: 5
      volumes:
        - name: config
          configMap: {name: {{ .Release.Name }}}
        {{- include "volumes" . | nindent 8 }}
  volumeClaimTemplates:
    - metadata:
        name: backup
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $backup.class }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests:
            storage: {{ $backup.size | default "32Gi" }}
{{- end }}
