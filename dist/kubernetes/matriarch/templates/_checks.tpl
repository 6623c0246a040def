{{- /* Rejects values that cannot work together. values.schema.json checks each value alone. */}}
{{- define "checkValues" }}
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
{{- include "checkPasswords" . }}
{{- $zooCfg := include "zooCfg" . }}
{{- $quorumTls := include "wantedQuorumTls" . }}
{{- if and (ne $quorumTls "none") (not .Values.tls.secret) }}
{{- fail (printf "tls.quorum is %s, but tls.secret is not set" $quorumTls) }}
{{- end }}
{{- if and (ne $quorumTls "none") (ne $quorumTls (include "quorumTls" $zooCfg)) }}
{{- fail (printf "TLS between servers must be '%s', but config changes it to '%s': remove sslQuorum and portUnification from config, and use tls.quorum instead" $quorumTls (include "quorumTls" $zooCfg)) }}
{{- end }}
{{- if and .Values.login.secret (ne (toString .Values.login.required) "false") (not (include "requiresLogin" $zooCfg)) }}
{{- fail "login.secret is set, but config admits clients without a login: remove enforce.auth.enabled from config, or set login.required=false" }}
{{- end }}
{{- with dig "limits" "memory" "" (.Values.resources | default dict) }}
{{- $heap := include "heapMegabytes" $ | int }}
{{- $needed := add $heap 128 }}
{{- if lt (include "bytes" . | int64) (mul $needed 1048576) }}
{{- fail (printf "a heap of %d MB does not fit resources.limits.memory of %v: the JVM needs at least %dMi. Raise the limit, preferably to twice the heap, or lower heapMegabytes" $heap . $needed) }}
{{- end }}
{{- end }}
{{- range .Values.jvmOptions }}
{{- if regexMatch "^-(Xmx|XX:MaxHeapSize=)" . }}
{{- fail (printf "jvmOptions has %s: set heapMegabytes instead" .) }}
{{- end }}
{{- end }}
{{- range .Values.extraEnv }}
{{- with get (dict "JVMFLAGS" "jvmOptions" "ZK_SERVER_HEAP" "heapMegabytes") .name }}
{{- fail (printf "extraEnv has a variable that the chart sets: use the value %s instead" .) }}
{{- end }}
{{- end }}
{{- end }}

{{- /* Rejects a password that would be in the pods' specification or the ConfigMap. Kubernetes expands $(NAME) only in the container. */}}
{{- define "checkPasswords" }}
{{- $key := `[\w.-]*(?i:password|superDigest)` }}
{{- $texts := dict "config" (regexFind (printf `(?m)^[ \t]*%s([ \t]*[=:][ \t]*\S|[ \t]+[^\s=:])` $key) (.Values.config | default "")) }}
{{- $option := printf `-D%s=([^\s$]|\$[^(])` $key }}
{{- $_ := set $texts "jvmOptions" (regexFind $option (include "jvmOptions" .)) }}
{{- range .Values.extraEnv }}
{{- $_ := set $texts (print "extraEnv's " .name) (regexFind $option (toString .value)) }}
{{- end }}
{{- range $place, $text := $texts }}
{{- with regexFind $key (trimPrefix "-D" $text) }}
{{- $property := eq $place "config" | ternary (print "zookeeper." (trimPrefix "zookeeper." .)) . }}
{{- $fix := printf "set a variable NAME from it with extraEnv and valueFrom, and put -D%s=$(NAME) in jvmOptions" $property }}
{{- if hasSuffix "Store.password" . }}
{{- $fix = printf "mount it with extraVolumes and extraVolumeMounts, and set %sPath=FILE instead" . }}
{{- end }}
{{- fail (printf "%s sets %s, which would be visible to everyone who may read pods: keep the value in a secret, %s" $place . $fix) }}
{{- end }}
{{- end }}
{{- end }}

{{- /* Rejects a change of size, which Kubernetes forbids. Takes a StatefulSet, the name of the value, and the size. */}}
{{- define "checkStorage" }}
{{- range .set.spec.volumeClaimTemplates }}
{{- $former := .spec.resources.requests.storage }}
{{- if ne (include "bytes" $former) (include "bytes" $.size) }}
{{- fail (printf "%s is %v, but the StatefulSet was created with %v. To enlarge the volumes, set the size in each claim with 'kubectl patch pvc', run 'kubectl delete statefulset %s --cascade=orphan', and repeat this upgrade. The pods keep running" $.name $.size $former $.set.metadata.name) }}
{{- end }}
{{- end }}
{{- end }}

{{- /* Rejects a change of security settings that would lock out running servers or clients. Takes the root and a pod's zoo.cfg. */}}
{{- define "checkSecurity" }}
{{- $next := include "zooCfg" .root }}
{{- $values := .root.Values }}
{{- $stages := list "none" "accept" "prefer" "require" }}
{{- $ranks := dict "none" 0 "accept" 1 "prefer" 2 "require" 3 }}
{{- $from := get $ranks (include "quorumTls" .running) }}
{{- $to := get $ranks (include "quorumTls" $next) }}
{{- if and (gt (max (sub $to $from) (sub $from $to)) 1) (gt (int $values.replicas) 1) (not $values.allowQuorumLoss) }}
{{- $step := index $stages (gt $to $from | ternary (add1 $from) (sub $from 1)) }}
{{- fail (printf "TLS between servers would change from '%s' to '%s', so updated servers could not reach the others: upgrade with tls.quorum=%s first, and wait until all pods are updated and ready. The order is none, accept, prefer, require. The certificate in tls.secret must name *.%s-servers.%s.svc" (index $stages $from) (index $stages $to) $step .root.Release.Name .root.Release.Namespace) }}
{{- end }}
{{- $isOptional := and (include "setting" (list .running "authProvider.sasl")) (not (include "requiresLogin" .running)) }}
{{- if and $values.login.secret $isOptional (kindIs "invalid" $values.login.required) (not (include "requiresLogin" $values.config)) }}
{{- fail "login.secret requires a login, but the running servers admit clients without one: set login.required=true if all clients log in, or login.required=false until they do" }}
{{- end }}
{{- end }}

{{- /* Rejects an upgrade that would lose data or the quorum. Tools that only render the chart rely on may-join and may-stop alone. */}}
{{- define "checkUpgrade" }}
{{- $replicas := int .Values.replicas }}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace .Release.Name }}
{{- include "checkStorage" (dict "set" . "name" "storage.size" "size" $.Values.storage.size) }}
{{- /* "kubectl scale" changes the number of pods, but not the membership. */}}
{{- $former := dig "metadata" "annotations" "matriarch/servers" .spec.replicas .spec.template | int | default $replicas }}
{{- $ready := int .status.readyReplicas }}
{{- range $ordinal := until $former }}
{{- with dig "metadata" "annotations" "matriarch/zoo.cfg" "" (lookup "v1" "Pod" $.Release.Namespace (printf "%s-%d" $.Release.Name $ordinal)) }}
{{- include "checkSecurity" (dict "root" $ "running" .) }}
{{- end }}
{{- end }}
{{- if ne $replicas $former }}
{{- /* Majorities of memberships that differ by two servers need not overlap, so one could lack the latest writes. */}}
{{- $sizes := list $former }}
{{- range $ordinal := until $former }}
{{- $pod := lookup "v1" "Pod" $.Release.Namespace (printf "%s-%d" $.Release.Name $ordinal) }}
{{- $sizes = dig "metadata" "annotations" "matriarch/servers" $former $pod | int | append $sizes }}
{{- end }}
{{- range $size := $sizes }}
{{- if gt (max (sub $replicas $size) (sub $size $replicas)) 1 }}
{{- fail (printf "there are %d servers: scale to %d one server at a time, and wait until all are ready after each step" $size $replicas) }}
{{- end }}
{{- end }}
{{- $isSettled := and (eq $former $ready) (eq .status.currentRevision .status.updateRevision) }}
{{- $isUndo := has $replicas $sizes }}
{{- $isRemoval := lt $replicas $former }}
{{- if not (or $isSettled $isUndo (and $isRemoval $.Values.allowQuorumLoss)) }}
{{- fail (printf "not all %d servers are ready and up to date: wait until they are before you change replicas%s" $former ($isRemoval | ternary ", or set allowQuorumLoss=true for this upgrade" "")) }}
{{- end }}
{{- else }}
{{- /* An update deletes the last pod first, even while earlier pods are down. may-stop can only delay that. */}}
{{- $isChanged := ne (dig "metadata" "annotations" "matriarch/values" "" .) (include "valuesDigest" $) }}
{{- $isBareQuorum := and (gt $former 2) (eq $ready (int (add1 (div $former 2)))) }}
{{- if and $isChanged $isBareQuorum (not $.Values.allowQuorumLoss) }}
{{- $last := printf "%s-%d" $.Release.Name (sub $former 1) }}
{{- $pod := lookup "v1" "Pod" $.Release.Namespace $last }}
{{- range dig "status" "conditions" list $pod }}
{{- if and (eq .type "Ready") (eq .status "True") (not $pod.metadata.deletionTimestamp) }}
{{- fail (printf "only %d of %d servers are ready, so restarting %s would lose the quorum: wait until another server is ready, or set allowQuorumLoss=true for this upgrade" $ready $former $last) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
