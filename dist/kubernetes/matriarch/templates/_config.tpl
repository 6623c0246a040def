{{- /* Returns the last value of a key in a zoo.cfg. Takes the text and the key. */}}
{{- define "setting" -}}
{{- $prefix := printf `(?m)^[ \t]*%s[ \t]*[=: ][ \t]*` (regexQuoteMeta (index . 1)) }}
{{- regexReplaceAll $prefix (regexFindAll (print $prefix ".*") (index . 0 | default "") -1 | last | default "") "" | trim }}
{{- end }}

{{- /* Writes each KEY=VALUE that config does not set itself, because a repeated key causes a warning. Takes the values and the lines. */}}
{{- define "defaults" }}
{{- range rest . }}
{{- if not (include "setting" (list (first $).config (splitList "=" . | first))) }}
{{ . }}
{{- end }}
{{- end }}
{{- end }}

{{- /* The use of TLS between servers that the values ask for. */}}
{{- define "wantedQuorumTls" -}}
{{ .Values.tls.quorum | default (.Values.tls.only | ternary "require" "none") }}
{{- end }}

{{- /* The use of TLS between servers in a zoo.cfg. */}}
{{- define "quorumTls" -}}
{{- $isUnified := eq (include "setting" (list . "portUnification") | lower) "true" }}
{{- if eq (include "setting" (list . "sslQuorum") | lower) "true" }}
{{- $isUnified | ternary "prefer" "require" }}
{{- else }}
{{- $isUnified | ternary "accept" "none" }}
{{- end }}
{{- end }}

{{- /* Returns a non-empty text if a zoo.cfg rejects clients that do not authenticate. */}}
{{- define "requiresLogin" -}}
{{- range $key := list "sessionRequireClientSASLAuth" "enforce.auth.enabled" }}
{{- if eq (include "setting" (list $ $key) | lower) "true" }}true{{ end }}
{{- end }}
{{- end }}

{{- define "zooCfg" -}}
dataDir=/data
tickTime=2000
initLimit=10
syncLimit=5
4lw.commands.whitelist=srvr,ruok,mntr,conf,isro,jrnl,peer
{{- include "defaults" (list .Values "autopurge.purgeInterval=24" "db.autocreate=false") }}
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
{{- $quorumTls := include "wantedQuorumTls" . }}
{{- if ne $quorumTls "none" }}
{{- include "defaults" (list .Values (printf "sslQuorum=%t" (ne $quorumTls "accept")) (printf "portUnification=%t" (ne $quorumTls "require"))) }}
{{- /* With stores of its own, config also decides whose certificates are accepted. */}}
{{- if not (include "setting" (list .Values.config "ssl.quorum.keyStore.location")) }}
{{- include "defaults" (list .Values "ssl.quorum.keyStore.location=/tls/tls-combined.pem" "ssl.quorum.trustStore.location=/tls/ca.crt") }}
{{- /* No certificate names a pod's address. Instead, membersOnly requires a server's name, which also keeps applications out. */}}
{{- include "defaults" (list .Values "sslQuorumReloadCertFiles=true" "ssl.quorum.clientHostnameVerification=false") }}
{{- if eq $quorumTls "require" }}
{{- include "defaults" (list .Values "matriarch.quorum.membersOnly=true") }}
{{- end }}
{{- end }}
{{- end }}
{{- if .Values.login.secret }}
authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider
{{- if and (ne (toString .Values.login.required) "false") (not (include "requiresLogin" .Values.config)) }}
{{- include "defaults" (list .Values "enforce.auth.enabled=true" "enforce.auth.schemes=sasl") }}
{{- end }}
{{- end }}
{{- .Values.config | default "" | trim | nindent 0 }}
{{- end }}
