# Alerts for Matriarch or ZooKeeper servers, their backups, and the services that use them. docs/guide/monitoring.md explains how to load them.
# Servers belong to one ensemble if they agree in these labels, any of which may be absent:
#   cluster, job, namespace, kubernetes_namespace, app_kubernetes_io_instance, ensemble
# The rules recognize a server by its metrics, in any scrape job. A server that has never responded counts if its job is matriarch or has
# zookeeper in its name, or if it has the label app_kubernetes_io_name="matriarch".
# Prometheus cannot tell lost pods from a deliberate uninstallation. The Missing alerts for ensembles, elections and jobs therefore fire
# in both cases, and end after an hour even if nothing returns. ZooKeeperBackupStale ends after a day. Silence them before you uninstall.
# A Matriarch server in read-only mode counts as not serving. The rules do not detect that mode on a ZooKeeper server.
# The alerts depend on the recording rules before them in their group.
groups:
  - name: zookeeper
    rules:
      # The value of "up" for the targets that are servers. A job may have other targets too, as kubernetes-pods does. A server is
      # recognized by its metrics, by having been a server before it went down, or by its labels.
      - record: zookeeper:server_up
        expr: >-
          (up and on (cluster, job, namespace, instance) (znode_count or looking_count))
          or (up and last_over_time(znode_count[1h]))
          or (up == 0 and last_over_time(zookeeper:server_up[1d]))
          or (
            (up{job=~".*zookeeper.*|matriarch", job!~".*-backup", app_kubernetes_io_name!="matriarch-backup"}
              or up{app_kubernetes_io_name="matriarch"})
            unless on (cluster, job, namespace, instance) last_over_time(matriarch_backup_current_timestamp_seconds[1d])
          )

      # 1 for each server that serves clients as part of a quorum, or standalone. A Matriarch server in read-only mode has no quorum:
      # it reports znode_count, but no uptime.
      - record: zookeeper:server_serving
        expr: group without () (znode_count unless (quorum_size and matriarch_awaiting_repair unless uptime))

      - alert: ZooKeeperNoService
        expr: >-
          count by (cluster, job, namespace, kubernetes_namespace, app_kubernetes_io_instance, ensemble) (zookeeper:server_up)
          unless on (cluster, job, namespace, kubernetes_namespace, app_kubernetes_io_instance, ensemble) zookeeper:server_serving
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ or $labels.ensemble $labels.app_kubernetes_io_instance $labels.job }} is not serving clients because it has
            no leader. Look for 'no leader for' in the servers' logs; see docs/guide/disaster-recovery.md"

      # Prometheus cannot tell lost pods from an uninstalled ensemble, so this alert ends after an hour. It does not fire for servers or
      # releases that are still scraped under other labels.
      - alert: ZooKeeperEnsembleMissing
        expr: >-
          count by (cluster, job, namespace, kubernetes_namespace, app_kubernetes_io_instance, ensemble) (
            last_over_time(zookeeper:server_up[1h]) unless on (cluster, namespace, kubernetes_namespace, instance) zookeeper:server_up
          )
          unless on (cluster, job, namespace, kubernetes_namespace, app_kubernetes_io_instance, ensemble) zookeeper:server_up
          unless on (cluster, namespace, kubernetes_namespace, app_kubernetes_io_instance)
            zookeeper:server_up{app_kubernetes_io_instance!=""}
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ or $labels.ensemble $labels.app_kubernetes_io_instance $labels.job }} has no servers left to scrape: its pods
            are deleted or Pending. This alert ends after an hour, even if the servers do not return"

      - alert: ZooKeeperServerDown
        expr: zookeeper:server_up == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not respond to scrapes"

      - alert: ZooKeeperServerNotServing
        expr: zookeeper:server_up == 1 unless on (cluster, job, namespace, instance) zookeeper:server_serving
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is running but has not joined a leader; see its log for the reason"

      - alert: ZooKeeperFollowerMissing
        expr: >-
          max by (cluster, job, namespace, kubernetes_namespace, app_kubernetes_io_instance, ensemble) (synced_followers < quorum_size - 1)
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ or $labels.ensemble $labels.app_kubernetes_io_instance $labels.job }} has only {{ $value }} synced followers:
            another failure may cause an outage"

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
            see docs/guide/disaster-recovery.md"

      - alert: ZooKeeperTreeNearMemoryLimit
        expr: matriarch_tree_heap_bytes / matriarch_tree_heap_limit_bytes > 0.8
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The tree on {{ $labels.instance }} uses {{ $value | humanizePercentage }} of its memory limit:
            delete znodes or raise -Xmx"

      - alert: ZooKeeperTreeFull
        expr: increase(matriarch_tree_full_rejections[5m]) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} rejects writes because the tree is at its memory limit: delete znodes or raise -Xmx;
            see docs/guide/disaster-recovery.md"

      - alert: ZooKeeperOutstandingRequests
        expr: outstanding_requests > 1000 and on (cluster, job, namespace, instance) zookeeper:server_up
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
        expr: open_file_descriptor_count / max_file_descriptor_count > 0.8 and on (cluster, job, namespace, instance) zookeeper:server_up
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its file descriptors; raise ulimit -n"

      - alert: ZooKeeperConnectionsRejected
        expr: increase(connection_rejected[5m]) > 0 and on (cluster, job, namespace, instance) zookeeper:server_up
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} rejected connections because it reached maxClientCnxns, maxCnxns or ulimit -n"

      - alert: ZooKeeperCertificateExpiring
        expr: matriarch_certificate_expiry_timestamp_seconds - time() < 30 * 86400
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "A certificate on the {{ $labels.key }} port of {{ $labels.instance }} expires within 30 days or has expired;
            see its log"

      # One alert for each client, whichever servers it is connected to. A scraper that may not see the subjects gets one for all.
      - alert: ZooKeeperClientCertificateExpiring
        expr: >-
          max by (cluster, job, namespace, kubernetes_namespace, app_kubernetes_io_instance, ensemble, subject) (
            matriarch_client_certificate_expiring
          ) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ with $labels.subject }}the client {{ . }}{{ else }}a client{{ end }} expires soon or has expired;
            install a renewed one, and restart it"

      - alert: ZooKeeperTlsFailing
        expr: matriarch_tls_failing > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The TLS files for the {{ $labels.key }} port of {{ $labels.instance }} are unusable; read its log before you restart it"

      - alert: ZooKeeperMemory
        expr: >-
          jvm_memory_bytes_used{area="heap"} / jvm_memory_bytes_max{area="heap"} > 0.9
          and on (cluster, job, namespace, instance) znode_count
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its heap"

      - alert: ZooKeeperSequenceCounterHigh
        expr: >-
          max by (cluster, job, namespace, kubernetes_namespace, app_kubernetes_io_instance, ensemble) (matriarch_sequence_counter_max)
          > 0.75 * 2147483647
        labels: {severity: warning}
        annotations:
          summary: "{{ or $labels.ensemble $labels.app_kubernetes_io_instance $labels.job }} has a znode that used 75% of its
            sequence numbers; the servers' logs name it"

      - alert: ZooKeeperSequenceCounterExhausted
        expr: >-
          max by (cluster, job, namespace, kubernetes_namespace, app_kubernetes_io_instance, ensemble) (
            matriarch_sequence_counters_exhausted
          ) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ or $labels.ensemble $labels.app_kubernetes_io_instance $labels.job }} has a znode under which sequential
            creates fail; see docs/guide/operations.md"

      - alert: ZooKeeperChildListLarge
        expr: >-
          max by (cluster, job, namespace, kubernetes_namespace, app_kubernetes_io_instance, ensemble) (
            matriarch_child_list_max_bytes / matriarch_child_list_limit_bytes
          ) >= 0.5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ or $labels.ensemble $labels.app_kubernetes_io_instance $labels.job }} has a list of children at
            {{ $value | humanizePercentage }} of jute.maxbuffer; matriarch status names the znode"

      # The ephemeral znodes of the largest session. ZooKeeper servers do not report it, so their average stands in as a lower bound.
      - record: zookeeper:session_ephemerals:max
        expr: >-
          max by (cluster, job, namespace, kubernetes_namespace, app_kubernetes_io_instance, ensemble) (
            matriarch_session_ephemerals_max or ephemerals_count / (global_sessions > 0)
          )

      # A session that is large by design grows by less than 1% in an hour, which ends the alert.
      - alert: ZooKeeperEphemeralLeak
        expr: >-
          zookeeper:session_ephemerals:max > 10000
          unless zookeeper:session_ephemerals:max <= 1.01 * (zookeeper:session_ephemerals:max offset 1h)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "A session of {{ or $labels.ensemble $labels.app_kubernetes_io_instance $labels.job }} has grown to
            {{ $value | humanize }} ephemeral znodes; run matriarch ensemble sessions to find and close it"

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
          summary: "{{ $labels.instance }} has a member whose data belongs to another ensemble; see docs/reference/storage-faults.md"

      - alert: ZooKeeperDamagedFiles
        expr: matriarch_scrub_damaged_files > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has damaged snapshots or logs; check its disk; see docs/guide/disaster-recovery.md"

      - alert: ZooKeeperDataFilesRemoved
        expr: increase(matriarch_data_file_losses[30m]) > 0 or matriarch_data_files_missing > 0
        labels: {severity: warning}
        annotations:
          summary: "Another program removed or replaced data files of {{ $labels.instance }}; see docs/reference/storage-faults.md"

      - alert: ZooKeeperRestartAtRisk
        expr: matriarch_scrub_restart_at_risk > 0
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} could not load its data after a restart; do not restart it, and check its disk"

      # The last 24 hours count, so that the alert also fires when the backup process or its host is gone.
      # Release 0.3.0 has the labels host and directory instead of backup. Such a series stops counting once the backup is upgraded.
      - alert: ZooKeeperBackupStale
        expr: >-
          time() - topk by (cluster, job, namespace, kubernetes_namespace, ensemble, backup, host, directory) (1,
            last_over_time(matriarch_backup_current_timestamp_seconds[1d]) unless (
              (last_over_time(matriarch_backup_current_timestamp_seconds{backup=""}[1d]) unless matriarch_backup_current_timestamp_seconds)
              and on (cluster, job, namespace, kubernetes_namespace, ensemble)
              last_over_time(matriarch_backup_current_timestamp_seconds{backup!=""}[1d])
            )
          )
          > on (cluster, job, namespace, kubernetes_namespace, ensemble, backup, host, directory) group_left ()
          max by (cluster, job, namespace, kubernetes_namespace, ensemble, backup, host, directory) (
            last_over_time(matriarch_backup_max_age_seconds[1d])
          )
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "the backup at {{ $labels.instance }} is {{ $value | humanizeDuration }} old; read its log"

      # A backup that has never worked has no age.
      - alert: ZooKeeperBackupNotReporting
        expr: >-
          (up{job=~"(.*zookeeper.*|matriarch)-backup"} or up{app_kubernetes_io_name="matriarch-backup"})
          unless on (cluster, job, namespace, instance) matriarch_backup_current_timestamp_seconds
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The backup at {{ $labels.instance }} is down or has not completed its first copy; read its log"

  # For services that export the meters of the candidate library or the Spring Boot starter. Their instances are grouped by the same
  # labels as servers. If they have the label "ensemble", only that label counts, so that an election can span jobs and releases.
  - name: matriarch-services
    rules:
      - record: matriarch:election_leaders
        expr: >-
          sum by (cluster, job, namespace, kubernetes_namespace, app_kubernetes_io_instance, path) (
            matriarch_candidacy_leading{ensemble=""}
          )
          or sum by (ensemble, path) (matriarch_candidacy_leading{ensemble!=""})

      - alert: MatriarchElectionWithoutLeader
        expr: matriarch:election_leaders == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The election {{ $labels.path }} of {{ or $labels.ensemble $labels.app_kubernetes_io_instance $labels.job }}
            has no leader; run matriarch leader --path {{ $labels.path }}"

      - alert: MatriarchElectionMissing
        expr: last_over_time(matriarch:election_leaders[1h]) unless matriarch:election_leaders
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "No instance of {{ or $labels.ensemble $labels.app_kubernetes_io_instance $labels.job }} reports the election
            {{ $labels.path }} any more. This alert ends after an hour"

      - alert: MatriarchSessionProblem
        expr: matriarch_session_problems > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot take part in its elections or jobs: {{ $labels.cause }}; read its log"

      # The runs of the last five minutes. A new instance may run a job before its first scrape, which increase() would miss.
      - record: matriarch:instance_job_runs:increase5m
        expr: >-
          (matriarch_job_runs_seconds_count unless last_over_time(matriarch_job_runs_seconds_count[1d] offset 5m))
          or (increase(matriarch_job_runs_seconds_count[5m]) and matriarch_job_runs_seconds_count)
          or 0 * matriarch_job_runs_seconds_count

      - record: matriarch:job_runs:increase5m
        expr: >-
          sum by (cluster, job, namespace, kubernetes_namespace, app_kubernetes_io_instance, name, outcome) (
            matriarch:instance_job_runs:increase5m{ensemble=""}
          )
          or sum by (ensemble, name, outcome) (matriarch:instance_job_runs:increase5m{ensemble!=""})

      # When each outcome was last seen, up to five minutes late. The rule carries its own value forward, so the value outlives the
      # instance that ran the job. A job that is seen for the first time starts with a success now, and no failure.
      - record: matriarch:job_last_run:timestamp_seconds
        expr: >-
          time() + 0 * (matriarch:job_runs:increase5m > 0)
          or (last_over_time(matriarch:job_last_run:timestamp_seconds[1d]) and matriarch:job_runs:increase5m)
          or time() + 0 * matriarch:job_runs:increase5m{outcome="success"}
          or 0 * matriarch:job_runs:increase5m

      - alert: MatriarchJobFailing
        expr: >-
          matriarch:job_last_run:timestamp_seconds{outcome="failure"}
          > ignoring (outcome) matriarch:job_last_run:timestamp_seconds{outcome="success"}
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The job {{ $labels.name }} of {{ or $labels.ensemble $labels.app_kubernetes_io_instance $labels.job }}
            failed and has not succeeded since; read the logs of its instances"

      # The metrics do not include the schedule. The limit is 25 hours, unless a rule of yours records matriarch:job_max_age:seconds.
      - alert: MatriarchJobOverdue
        expr: >-
          time() - max without (outcome) (matriarch:job_last_run:timestamp_seconds{outcome="success"})
          > on (name) group_left () (
            max by (name) (matriarch:job_max_age:seconds) or 25 * 3600 * group by (name) (matriarch:job_last_run:timestamp_seconds)
          )
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The job {{ $labels.name }} of {{ or $labels.ensemble $labels.app_kubernetes_io_instance $labels.job }}
            has not succeeded for {{ $value | humanizeDuration }}. If its schedule explains that, set its limit; see docs/guide/monitoring.md"

      - alert: MatriarchJobMissing
        expr: >-
          max without (outcome) (last_over_time(matriarch:job_runs:increase5m[1h]) unless matriarch:job_runs:increase5m)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "No instance of {{ or $labels.ensemble $labels.app_kubernetes_io_instance $labels.job }} reports the job
            {{ $labels.name }} any more. This alert ends after an hour"
