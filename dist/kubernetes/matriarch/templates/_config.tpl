{{- define "zooCfg" -}}
dataDir=/data
tickTime=2000
initLimit=10
syncLimit=5
4lw.commands.whitelist=srvr,ruok,mntr,conf,isro,jrnl,peer
# Run even a single server as an ensemble, so that others can join it.
standaloneEnabled=false
# A pod's own DNS name might not resolve until after it starts.
quorumListenOnAllIPs=true
{{- range $i := until (int .Values.replicas) }}
server.{{ add1 $i }}={{ $.Release.Name }}-{{ $i }}.{{ $.Release.Name }}-servers.{{ $.Release.Namespace }}.svc:2888:3888
{{- end }}
{{- if not .Values.tls.only }}
clientPort=2181
{{- end }}
{{- if .Values.tls.secret }}
secureClientPort=2281
ssl.keyStore.location=/tls/tls-combined.pem
ssl.keyStore.type=PEM
ssl.trustStore.location=/tls/ca.crt
ssl.trustStore.type=PEM
# Reload renewed certificates without a restart.
client.certReload=true
{{- end }}
{{- if .Values.tls.only }}
# These commands would transfer the database over the admin port, which is plaintext.
admin.snapshot.enabled=false
admin.restore.enabled=false
{{- end }}
{{- if .Values.login.secret }}
authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider
{{- end }}
{{- .Values.config | default "" | trim | nindent 0 }}
{{- end }}
