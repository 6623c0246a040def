{{- $monitoring := .Values.monitoring | default dict }}
{{- if $monitoring.podMonitor }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- merge (include "labels" . | fromYaml) ($monitoring.labels | default dict) | toYaml | nindent 4 }}
spec:
  # The jobs are "matriarch" and "matriarch-backup".
  jobLabel: app.kubernetes.io/name
  podTargetLabels: [app.kubernetes.io/instance]
  selector:
    matchLabels:
      app.kubernetes.io/instance: {{ .Release.Name }}
    matchExpressions:
      - {key: app.kubernetes.io/name, operator: In, values: [matriarch, matriarch-backup]}
  podMetricsEndpoints:
    - {port: admin, path: /metrics}
    - {port: metrics, path: /metrics}
{{- end }}
{{- if $monitoring.rules }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- merge (include "labels" . | fromYaml) ($monitoring.labels | default dict) | toYaml | nindent 4 }}
spec: {{- .Files.Get "alerts.yml" | fromYaml | toYaml | nindent 2 }}
{{- end }}
