{{- /*
The backup's claim must outlive the release. Helm honors its annotations, so Helm manages it. "kubectl delete -f" and pruning ignore them,
so a rendered manifest has a Job that creates the claim instead. A StatefulSet cannot create it: see backup.yaml.
*/}}
{{- define "backupClaimObject" -}}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ include "backupClaim" . }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "backupLabels" . | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  accessModes: [ReadWriteOnce]
  {{- with .Values.backup.class }}
  storageClassName: {{ . }}
  {{- end }}
  resources:
    requests:
      storage: {{ .Values.backup.size | default "32Gi" }}
{{- end }}

{{- /* These labels must not match the selectors of the backup or the servers. */}}
{{- define "claimJobLabels" -}}
app.kubernetes.io/name: matriarch-backup-claim
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "claimJobPod" -}}
{{- $claim := include "backupClaimObject" . | fromYaml }}
{{- /* kubectl prunes only objects with these marks, which a claim from the manifest of chart 0.2.0 has. */}}
{{- $annotations := set (deepCopy $claim.metadata.annotations) "kubectl.kubernetes.io/last-applied-configuration" nil }}
{{- $metadata := dict "annotations" $annotations "labels" (dict "applyset.kubernetes.io/part-of" nil) -}}
metadata:
  labels: {{- include "claimJobLabels" . | nindent 4 }}
spec:
  {{- set (include "podSettings" . | fromYaml) "automountServiceAccountToken" true | toYaml | nindent 2 }}
  serviceAccountName: {{ .Release.Name }}-backup-claim
  restartPolicy: OnFailure
  containers:
    - name: claim
      image: {{ .Values.image | quote }}
      resources:
        requests: {cpu: 100m, memory: 64Mi}
        limits: {cpu: 100m, memory: 64Mi}
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: {drop: [ALL]}
      env:
        - {name: CLAIM, value: {{ toJson $claim | quote }}}
        - {name: PATCH, value: {{ dict "metadata" $metadata "spec" (pick $claim.spec "resources") | toJson | quote }}}
      command:
        - bash
        - -ec
        - |
          account=/var/run/secrets/kubernetes.io/serviceaccount
          token=$(cat "$account/token")
          host=$KUBERNETES_SERVICE_HOST
          [[ $host != *:* ]] || host=[$host]
          claims=https://$host:$KUBERNETES_SERVICE_PORT/api/v1/namespaces/{{ .Release.Namespace }}/persistentvolumeclaims
          send() {
            wget --no-verbose --no-proxy --no-hsts --tries=1 --timeout=30 --content-on-error --output-document=- \
              --ca-certificate="$account/ca.crt" --header="Authorization: Bearer $token" \
              --method="$1" --header="Content-Type: application/$2" --body-data="$3" "$4"
          }
          # An existing claim keeps its volume, and only grows.
          send POST json "$CLAIM" "$claims" || send PATCH merge-patch+json "$PATCH" "$claims/{{ $claim.metadata.name }}"
{{- end }}

{{- if (.Values.backup).enabled }}
{{- /* Without a cluster, lookup returns nothing. With one, it returns a list, even if that has no items. */}}
{{- if lookup "v1" "PersistentVolumeClaim" .Release.Namespace "" }}
{{- $existing := lookup "v1" "PersistentVolumeClaim" .Release.Namespace (include "backupClaim" .) }}
{{- /* Helm refuses to take over a claim that it did not create. */}}
{{- if or (not $existing) (dig "metadata" "annotations" "meta.helm.sh/release-name" "" $existing) }}
{{ include "backupClaimObject" . }}
{{- end }}
{{- else }}
{{- $name := printf "%s-backup-claim" .Release.Name }}
{{- $pod := include "claimJobPod" . }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "claimJobLabels" . | nindent 4 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "claimJobLabels" . | nindent 4 }}
rules:
  - {apiGroups: [""], resources: [persistentvolumeclaims], verbs: [create]}
  - {apiGroups: [""], resources: [persistentvolumeclaims], verbs: [patch], resourceNames: [{{ include "backupClaim" . }}]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "claimJobLabels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}, namespace: {{ .Release.Namespace }}}
---
apiVersion: batch/v1
kind: Job
metadata:
  {{- /* The pod template of a Job is immutable, so each version has its own name. */}}
  name: {{ $name | trunc 54 | trimSuffix "-" | trimSuffix "." }}-{{ sha256sum $pod | trunc 8 }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "claimJobLabels" . | nindent 4 }}
spec:
  template: {{- $pod | nindent 4 }}
{{- end }}
{{- end }}
