# The client service, which selects only ready servers.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "labels" . | nindent 4 }}
spec:
  selector: {{- include "labels" . | nindent 4 }}
  ports:
    {{- if not .Values.tls.only }}
    - {name: client, port: 2181, targetPort: client}
    {{- end }}
    {{- if .Values.tls.secret }}
    - {name: secure-client, port: 2281, targetPort: secure-client}
    {{- end }}
---
# The service for traffic between servers. It includes pods that are not ready, because readiness requires a quorum.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-servers
  namespace: {{ .Release.Namespace }}
  labels: {{- include "labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "labels" . | nindent 4 }}
  ports:
    {{- if not .Values.tls.only }}
    - {name: client, port: 2181, targetPort: client}
    {{- end }}
    - {name: quorum, port: 2888, targetPort: quorum}
    - {name: election, port: 3888, targetPort: election}
