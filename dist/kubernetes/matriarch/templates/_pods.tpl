{{- /* The parts that the servers' pods and the backup's pod have in common. */}}

{{- define "heapMegabytes" -}}
{{- $heap := toString .Values.heapMegabytes | lower }}
{{- mul (regexFind "^[0-9]+" $heap | atoi) (hasSuffix "g" $heap | ternary 1024 1) }}
{{- end }}

{{- /* Converts a Kubernetes quantity, such as 1.5Gi or 900M, to bytes. */}}
{{- define "bytes" -}}
{{- $units := dict "m" 0.001 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 }}
{{- $unit := regexFind "[a-zA-Z]+$" (toString .) }}
{{- mulf (trimSuffix $unit (toString .)) (get $units $unit | default 1) | int64 }}
{{- end }}

{{- define "jvmOptions" -}}
{{- $options := .Values.jvmOptions | default list }}
{{- if .Values.login.secret }}
{{- $options = prepend $options "-Djava.security.auth.login.config=/login/jaas.conf" }}
{{- end }}
{{- join " " $options }}
{{- end }}

{{- define "podSettings" -}}
automountServiceAccountToken: false
securityContext:
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
{{- range $name := list "imagePullSecrets" "nodeSelector" "tolerations" "priorityClassName" }}
{{- with get $.Values $name }}
{{ dict $name . | toYaml }}
{{- end }}
{{- end }}
{{- end }}

{{- /* The caller continues the list of mounts. */}}
{{- define "containerSettings" -}}
image: {{ .Values.image | quote }}
resources: {{- toYaml .Values.resources | nindent 2 }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
volumeMounts:
  - {name: config, mountPath: /conf}
  {{- if .Values.tls.secret }}
  - {name: tls, mountPath: /tls, readOnly: true}
  {{- end }}
  {{- if .Values.login.secret }}
  - {name: login, mountPath: /login, readOnly: true}
  {{- end }}
  {{- /* The JVM extracts its native socket library into this directory. */}}
  - {name: tmp, mountPath: /tmp}
  {{- with .Values.extraVolumeMounts }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}

{{- define "volumes" -}}
- name: tmp
  emptyDir: {}
{{- with .Values.tls.secret }}
- name: tls
  secret: {secretName: {{ quote . }}}
{{- end }}
{{- with .Values.login.secret }}
- name: login
  secret: {secretName: {{ quote . }}}
{{- end }}
{{- with .Values.extraVolumes }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "idleCommand" -}}
[bash, -c, 'trap "exit 0" TERM; echo "maintenance=true, so this pod only waits"; sleep infinity & wait']
{{- end }}
