# Run with: promtool test rules monitoring/test/backup-alert.yml
rule_files: [../alerts.yml]
tests:
  - interval: 1m
    input_series:
      # A following backup whose pod gets a new address after 5 minutes.
      - {series: 'matriarch_backup_current_timestamp_seconds{backup="moved",instance="1"}', values: 0+60x5 stale}
      - {series: 'matriarch_backup_current_timestamp_seconds{backup="moved",instance="2"}', values: _x6 360+60x20}
      - {series: 'matriarch_backup_max_age_seconds{backup="moved"}', values: 300x25}
      # A following backup that dies after 5 minutes.
      - {series: 'matriarch_backup_current_timestamp_seconds{backup="dead",instance="3"}', values: 0+60x5 stale}
      - {series: 'matriarch_backup_max_age_seconds{backup="dead",instance="3"}', values: 300x5 stale}
      # A daily backup.
      - {series: 'matriarch_backup_current_timestamp_seconds{backup="daily"}', values: 0x25}
      - {series: 'matriarch_backup_max_age_seconds{backup="daily"}', values: 90000x25}
      # A backup of release 0.3.0 that is upgraded after 5 minutes.
      - {series: 'matriarch_backup_current_timestamp_seconds{job="j",host="h",directory="/b"}', values: 0+60x5 stale}
      - {series: 'matriarch_backup_max_age_seconds{job="j",host="h",directory="/b"}', values: 300x5 stale}
      - {series: 'matriarch_backup_current_timestamp_seconds{job="j",backup="upgraded"}', values: _x6 360+60x20}
      - {series: 'matriarch_backup_max_age_seconds{job="j",backup="upgraded"}', values: _x6 300x20}
    alert_rule_test:
      - {eval_time: 9m, alertname: ZooKeeperBackupStale, exp_alerts: []}
      - eval_time: 20m
        alertname: ZooKeeperBackupStale
        exp_alerts:
          - exp_labels: {severity: critical, backup: dead, instance: "3"}
            exp_annotations: {summary: "the backup at 3 is 15m 0s old; read its log"}
