# Alerts for Matriarch or ZooKeeper servers. Each scrape job with "zookeeper" in its name is one ensemble.
# docs/monitoring.md explains how to load them.
groups:
  - name: zookeeper
    rules:
      - alert: ZooKeeperNoService
        expr: count by (job) (up{job=~".*zookeeper.*"}) unless on (job) znode_count
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} is not serving clients because it has no leader. Look for 'no leader for' in the servers' logs;
            see docs/disaster-recovery.md"

      - alert: ZooKeeperServerDown
        expr: up{job=~".*zookeeper.*"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not respond to scrapes"

      - alert: ZooKeeperServerNotServing
        expr: (up{job=~".*zookeeper.*"} == 1) unless on (job, instance) znode_count
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is running but has not joined a leader; see its log for the reason"

      - alert: ZooKeeperFollowerMissing
        expr: max by (job) (synced_followers) < max by (job) (quorum_size) - 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} has only {{ $value }} synced followers: another failure may cause an outage"

      - alert: ZooKeeperElections
        expr: increase(looking_count[30m]) > 3
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} started {{ $value | humanize }} leader elections in 30 minutes; run matriarch explain"

      - alert: ZooKeeperSlowDisk
        expr: rate(fsynctime_sum[5m]) / rate(fsynctime_count[5m]) > 50
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has an average fsync latency of {{ $value | humanize }} ms, which delays every write"

      - alert: ZooKeeperDiskFull
        expr: matriarch_disk_free_bytes / matriarch_disk_size_bytes < 0.1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has only {{ $value | humanizePercentage }} free space on its {{ $labels.key }} disk;
            see docs/disaster-recovery.md"

      - alert: ZooKeeperTreeNearMemoryLimit
        expr: matriarch_tree_heap_bytes / matriarch_tree_heap_limit_bytes > 0.8
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The tree on {{ $labels.instance }} uses {{ $value | humanizePercentage }} of its memory limit: delete znodes or raise -Xmx"

      - alert: ZooKeeperTreeFull
        expr: increase(matriarch_tree_full_rejections[5m]) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} rejects writes because the tree is at its memory limit: delete znodes or raise -Xmx;
            see docs/disaster-recovery.md"

      - alert: ZooKeeperOutstandingRequests
        expr: outstanding_requests > 1000
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} outstanding requests"

      - alert: ZooKeeperSlowWrites
        expr: rate(updatelatency_sum[5m]) / rate(updatelatency_count[5m]) > 100
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has an average write latency of {{ $value | humanize }} ms"

      - alert: ZooKeeperOpenFiles
        expr: open_file_descriptor_count / max_file_descriptor_count > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its file descriptors; raise ulimit -n"

      - alert: ZooKeeperConnectionsRejected
        expr: increase(connection_rejected[5m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} rejected connections because it reached maxClientCnxns, maxCnxns or ulimit -n"

      - alert: ZooKeeperCertificateExpiring
        expr: matriarch_certificate_expiry_timestamp_seconds - time() < 30 * 86400
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "A certificate on the {{ $labels.key }} port of {{ $labels.instance }} expires within 30 days or has expired; see its log"

      - alert: ZooKeeperTlsFailing
        expr: matriarch_tls_failing > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The TLS files for the {{ $labels.key }} port of {{ $labels.instance }} are unusable; read its log before you restart it"

      - alert: ZooKeeperMemory
        expr: jvm_memory_bytes_used{area="heap"} / jvm_memory_bytes_max{area="heap"} > 0.9 and on (job, instance) znode_count
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its heap"

      - alert: ZooKeeperSequenceCounterHigh
        expr: max by (job) (matriarch_sequence_counter_max) > 0.75 * 2147483647
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} has a znode that used 75% of its sequence numbers; the servers' logs name it"

      - alert: ZooKeeperSequenceCounterExhausted
        expr: max by (job) (matriarch_sequence_counters_exhausted) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} has a znode under which sequential creates fail; see docs/operations.md"

      - alert: ZooKeeperDifferentData
        expr: increase(digest_mismatches_count[10m]) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} had a digest mismatch: its data may differ from the leader's; run matriarch ensemble verify"

      - alert: ZooKeeperAwaitingRepair
        expr: matriarch_awaiting_repair > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has damaged or disputed data and does not vote; start all voters and read its log"

      - alert: ZooKeeperForeignHistory
        expr: matriarch_foreign_peers > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has a member whose data belongs to another ensemble; see docs/storage-faults.md"

      - alert: ZooKeeperDamagedFiles
        expr: matriarch_scrub_damaged_files > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has damaged snapshots or logs; check its disk; see docs/disaster-recovery.md"

      - alert: ZooKeeperRestartAtRisk
        expr: matriarch_scrub_restart_at_risk > 0
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} could not load its data after a restart; do not restart it, and check its disk"

      # The last 24 hours count, so that the alert also fires when the backup process or its host is gone.
      - alert: ZooKeeperBackupStale
        expr: >-
          time() - max by (job, namespace, host, directory) (last_over_time(matriarch_backup_current_timestamp_seconds[1d]))
          > max by (job, namespace, host, directory) (last_over_time(matriarch_backup_max_age_seconds[1d]))
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "the backup in {{ $labels.host }}:{{ $labels.directory }} is {{ $value | humanizeDuration }} old; read its log"
