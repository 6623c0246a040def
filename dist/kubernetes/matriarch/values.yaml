# A tag can be reused. "kubectl exec zk-0 -c server -- matriarch version" shows the commit that a pod runs.
image: matriarch:0.4.0
# For a private registry, as in [{name: registry-login}].
imagePullSecrets: []

# The number of servers: 1, 3 or 5. Change it in steps of one, even from 1 to 3, and wait until all pods are ready after each step.
# This guarantees that every majority of the new ensemble has all committed data.
# Without Helm, each new server waits until those with lower ordinals are serving and know each other. A server that returns with an
# outdated volume waits too, if it was running during the scale-down or a running server does not list it.
# A removed pod keeps running until the others have restarted with the new membership.
# If a scale-down came with a bad image or config, also delete the broken pod.
replicas: 3
# The number of servers that the ensemble was created with. Do not change it when you add servers. When you remove servers,
# lower it so that it does not exceed replicas.
founders: 3

# How long a deleted pod keeps running while the quorum depends on its server, for example in a rolling update while another pod is down.
# After this time, the server stops anyway. Pods that are deleted together stop one after the other, whichever tool deletes them. "kubectl
# delete pod --now" skips the wait only if it is the first deletion of that pod. The Service sends connections to deleted pods only while
# no other pod is ready. That needs kube-proxy 1.26 or an equivalent; otherwise, clients cannot reconnect in that state.
stopTimeoutSeconds: 600
# If true, helm upgrade restarts or removes a server even while others are down. Set it back to false in the next upgrade.
# Kubernetes updates the last pod first, even while an earlier one is down. If the update repairs the broken pod, set this to true and
# delete that pod, which comes back with the new template.
allowQuorumLoss: false
# If true, new pods mount their volumes but run no server or backup. The runbooks in docs/guide/kubernetes-runbooks.md use this.
maintenance: false

# Clients connect to RELEASE:2181. Additional zoo.cfg settings follow. A 4lw.commands.whitelist here replaces the chart's, so start it
# with srvr,ruok,mntr,conf,isro,jrnl,peer.
# Each pod keeps the zoo.cfg that it was created with in an annotation, even if its container restarts.
# The chart rejects passwords here and in JVM options. Mount a secret and use passwordPath, or use a variable, as described at jvmOptions.
# The chart sets autopurge.purgeInterval=24, unless you set it here.
config: ""

# TLS for clients, on port 2281: the name of a secret with tls-combined.pem (key and certificates) and ca.crt. cert-manager writes it with
# additionalOutputFormats CombinedPEM and privateKey.encoding PKCS8. Client certificates are required unless config has ssl.clientAuth=none.
tls:
  secret: ""
  # If true, the servers require TLS between them and do not open port 2181, and the admin port offers no snapshot or restore.
  # To keep those, set admin.snapshot.enabled and admin.restore.enabled in config. zkCli.sh needs TLS settings even inside a pod.
  only: false
  # TLS between servers: none, accept, prefer or require. If empty, it is require with tls.only, and otherwise none. The certificate must
  # name *.RELEASE-servers.NAMESPACE.svc, and allow server and client use. In a running release, change this by one stage per upgrade.
  quorum: ""

# SASL for clients: the name of a secret with jaas.conf, whose Server section lists the users or the server's Kerberos keytab.
login:
  secret: ""
  # Clients must log in, unless this is false. Use false only while you give existing clients their credentials.
  required:

storage:
  size: 8Gi
  # If empty, the cluster's default storage class is used.
  class: ""

# A continuous backup (docs/guide/backup.md): the Deployment RELEASE-backup, with its own volume. It gets a server's heap and resources.
# Earlier charts used a StatefulSet with the pod RELEASE-backup-0. An upgrade keeps its volume, and size and class must match that claim.
# If your tool does not prune, the old pod continues and blocks the new one until you run "kubectl delete statefulset RELEASE-backup".
# The volume outlives the release. In the output of "helm template", a Job with its own Role creates the claim, so that kubectl keeps it.
backup:
  enabled: false
  retain: 7d
  snapshotEvery: 6h
  # Continue the backup after "matriarch recover" or "matriarch restore --data-dir".
  allowRestored: false
  size: 32Gi
  # Prefer a storage class that does not fail together with the servers' volumes.
  class: ""

# Choose a heap of twice the size of the tree, which may fill up to 71 % of it (docs/guide/memory.md).
# The rest of the memory is for network buffers and the JVM itself.
# The memory limit must exceed the heap by at least 128 MB, and should be twice the heap.
heapMegabytes: 512
resources:
  requests: {cpu: 250m, memory: 1Gi}
  limits: {memory: 1Gi}
# For the servers, the backup and the commands that you run in their pods, as in [-Djute.maxbuffer=4194304]. Options for the servers
# alone, such as an agent, belong in the variable SERVER_JVMFLAGS. An option cannot contain a space: write --add-opens=a/b=c.
# $(NAME) stands for a variable of extraEnv, which can come from a secret: -Dzookeeper.DigestAuthenticationProvider.superDigest=$(SUPER).
# For JSON logs, add -Dmatriarch.log.format=json.
jvmOptions: []

# Two servers on the same node fail together. Set this to false only to test on a cluster with fewer nodes than servers.
oneServerPerNode: true
# Each of these applies to the servers. One without a labelSelector selects this release's servers.
topologySpreadConstraints: []

# These apply to the servers and the backup, and have the format of the pod or container field.
nodeSelector: {}
tolerations: []
priorityClassName: ""
extraEnv: []
extraVolumes: []
extraVolumeMounts: []

# For the Prometheus operator (docs/guide/monitoring.md).
monitoring:
  podMonitor: false
  # The alerts cover every ensemble that Prometheus scrapes, so enable them in one release only.
  rules: false
  # The labels by which your Prometheus selects both objects, as in {release: kube-prometheus-stack}.
  labels: {}
