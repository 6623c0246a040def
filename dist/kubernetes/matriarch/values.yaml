image: matriarch:0.1.0

# The number of servers: 1, 3 or 5. Change it in steps of one, even from 1 to 3, and wait until all pods are ready after each step.
# This guarantees that every majority of the new ensemble has all committed data.
replicas: 3
# The number of servers that the ensemble was created with. Do not change it when you add servers. When you remove servers,
# lower it so that it does not exceed replicas.
founders: 3

# How long a deleted pod keeps running while the quorum depends on its server, for example in a rolling update while another pod is down.
stopTimeoutSeconds: 600
# If true, helm upgrade proceeds even if restarting the last pod would lose the quorum. Set it back to false in the next upgrade.
allowQuorumLoss: false

# Clients connect to RELEASE:2181. Additional zoo.cfg settings:
config: |
  autopurge.purgeInterval=24

# TLS for clients, on port 2281: the name of a secret with tls-combined.pem (key and certificates) and ca.crt. cert-manager writes it with
# additionalOutputFormats CombinedPEM and privateKey.encoding PKCS8. Client certificates are required unless config has ssl.clientAuth=none.
tls:
  secret: ""
  # If true, the servers do not open the plaintext port, 2181, and the admin port offers no snapshot or restore.
  only: false

# SASL for clients: the name of a secret with jaas.conf, whose Server section lists the users or the server's Kerberos keytab.
login:
  secret: ""

storage:
  size: 8Gi
  # If empty, the cluster's default storage class is used.
  class: ""

# A continuous backup (docs/backup.md): one pod, RELEASE-backup-0, that writes to its own volume. It gets a server's heap and resources.
backup:
  enabled: false
  retain: 7d
  snapshotEvery: 6h
  # Continue the backup after "matriarch recover" or "matriarch restore --data-dir".
  allowRestored: false
  size: 32Gi
  # Prefer a storage class that does not fail together with the servers' volumes.
  class: ""

# Choose a heap of twice the size of the tree, which may fill up to 71 % of it (docs/memory.md).
# The rest of the memory is for network buffers and the JVM itself.
heapMegabytes: 512
resources:
  requests: {cpu: 250m, memory: 1Gi}
  limits: {memory: 1Gi}

# Two servers on the same node fail together. Set this to false only to test on a cluster with fewer nodes than servers.
oneServerPerNode: true
