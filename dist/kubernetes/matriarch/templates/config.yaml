# The configuration of the latest release, for the backup. Each server has its own copy.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "labels" . | nindent 4 }}
data:
  zoo.cfg: |
    {{- include "zooCfg" . | trim | nindent 4 }}
