{{- $replicas := int .Values.replicas }}
{{- $founders := int .Values.founders }}
{{- if gt $founders $replicas }}
{{- fail (printf "founders is %d, but there are only %d replicas: set founders to the number of servers that the ensemble is created with" $founders $replicas) }}
{{- end }}
{{- if and .Values.tls.only (not .Values.tls.secret) }}
{{- fail "tls.only is true, but tls.secret is not set, so no client could connect" }}
{{- end }}
{{- if and .Values.tls.only (regexMatch "(?m)^\\s*(clientPort\\s*[=: ]|client\\.portUnification\\s*[=: ]\\s*true)" .Values.config) }}
{{- fail "tls.only is true, but config opens a plaintext port: remove clientPort and client.portUnification from config" }}
{{- end }}
{{- /* Adding or removing two servers at once could create a majority that lacks the latest writes. */}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace .Release.Name }}
{{- $former := int .spec.replicas }}
{{- if gt (max (sub $replicas $former) (sub $former $replicas)) 1 }}
{{- fail (printf "there are %d servers: scale to %d one server at a time, and wait until all are ready after each step" $former $replicas) }}
{{- end }}
{{- if and (ne $replicas $former) (or (ne $former (int .status.readyReplicas)) (ne .status.currentRevision .status.updateRevision)) }}
{{- fail (printf "not all %d servers are ready and up to date: wait until they are before you change replicas" $former) }}
{{- end }}
{{- /* An update deletes the last pod first, even while earlier pods are down. may-stop can only delay that. */}}
{{- $isChanged := ne (dig "metadata" "annotations" "matriarch/values" "" .) (include "valuesDigest" $) }}
{{- $isBareQuorum := and (gt $former 2) (eq (int .status.readyReplicas) (int (add1 (div $former 2)))) }}
{{- if and $isChanged $isBareQuorum (not $.Values.allowQuorumLoss) }}
{{- $last := printf "%s-%d" $.Release.Name (sub $former 1) }}
{{- $ready := int .status.readyReplicas }}
{{- range dig "status" "conditions" list (lookup "v1" "Pod" $.Release.Namespace $last) }}
{{- if and (eq .type "Ready") (eq .status "True") }}
{{- fail (printf "only %d of %d servers are ready, so restarting %s would lose the quorum: wait until another server is ready, or set allowQuorumLoss=true for this upgrade" $ready $former $last) }}
{{- end }}
{{- end }}
{{- end }}
{{- end -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "labels" . | nindent 4 }}
data:
  zoo.cfg: |
    dataDir=/data
    tickTime=2000
    initLimit=10
    syncLimit=5
    4lw.commands.whitelist=srvr,ruok,mntr,conf,isro,jrnl
    # Run even a single server as an ensemble, so that others can join it.
    standaloneEnabled=false
    # A pod's own DNS name might not resolve until after it starts.
    quorumListenOnAllIPs=true
    {{- range $i := until $replicas }}
    server.{{ add1 $i }}={{ $.Release.Name }}-{{ $i }}.{{ $.Release.Name }}-servers.{{ $.Release.Namespace }}.svc:2888:3888{{ if not $.Values.tls.only }};2181{{ end }}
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
    {{- .Values.config | trim | nindent 4 }}
