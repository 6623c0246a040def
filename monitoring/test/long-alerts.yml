# Cases that take a day or more. The longer evaluation interval keeps them fast.
# Run with: promtool test rules monitoring/test/*.yml
rule_files: [../alerts.yml]
evaluation_interval: 5m
tests:
  - name: an outage outlasts every lookback
    interval: 1m
    input_series:
      - {series: 'up{job="zk",instance="a"}', values: 1x9 0x1600}
      - {series: 'znode_count{job="zk",instance="a"}', values: 5x9 stale}
      - {series: 'up{job="zk",instance="b"}', values: 1x1610}
      - {series: 'znode_count{job="zk",instance="b"}', values: 5x9 stale}
      - {series: 'looking_count{job="zk",instance="b"}', values: 1x1610}
    promql_expr_test:
      # Each check lists all alerts that fire.
      - expr: &firing max without (alertstate) (ALERTS{alertstate="firing"})
        eval_time: 26h
        exp_samples:
          - {labels: '{alertname="ZooKeeperNoService",severity="critical",job="zk"}', value: 1}
          - {labels: '{alertname="ZooKeeperServerDown",severity="warning",job="zk",instance="a"}', value: 1}
          - {labels: '{alertname="ZooKeeperServerNotServing",severity="warning",job="zk",instance="b"}', value: 1}

  - name: a backup is uninstalled
    interval: 1m
    input_series:
      - {series: 'matriarch_backup_current_timestamp_seconds{host="zk-backup-0",directory="/b"}', values: 0+60x9 stale}
      - {series: 'matriarch_backup_max_age_seconds{host="zk-backup-0",directory="/b"}', values: 300x9 stale}
    promql_expr_test:
      - expr: *firing
        eval_time: 24h
        exp_samples:
          - {labels: '{alertname="ZooKeeperBackupStale",severity="critical",host="zk-backup-0",directory="/b"}', value: 1}
      - {expr: *firing, eval_time: 25h, exp_samples: []}

  - name: a daily job stops running, and runs again
    interval: 1m
    input_series:
      - series: 'matriarch_job_runs_seconds_count{job="shop",instance="a",name="report",outcome="success"}'
        values: 0x59 1x1439 2x1619 3x30
      - {series: 'matriarch_job_runs_seconds_count{job="shop",instance="a",name="report",outcome="failure"}', values: 0x3150}
    promql_expr_test:
      - {expr: *firing, eval_time: 26h, exp_samples: []}
      - {expr: *firing, eval_time: 49h, exp_samples: []}
      - expr: *firing
        eval_time: 51h
        exp_samples:
          - {labels: '{alertname="MatriarchJobOverdue",severity="warning",job="shop",name="report"}', value: 1}
      - {expr: *firing, eval_time: 3125m, exp_samples: []}

  - name: a job never runs, and a weekly job has its own limit
    interval: 1m
    input_series:
      - {series: 'matriarch_job_runs_seconds_count{job="shop",instance="a",name="report",outcome="success"}', values: 0x1600}
      - {series: 'matriarch_job_runs_seconds_count{job="shop",instance="a",name="report",outcome="failure"}', values: 0x1600}
      - {series: 'matriarch_job_runs_seconds_count{job="shop",instance="a",name="weekly",outcome="success"}', values: 0x1600}
      - {series: 'matriarch_job_runs_seconds_count{job="shop",instance="a",name="weekly",outcome="failure"}', values: 0x1600}
      - {series: 'matriarch:job_max_age:seconds{name="weekly"}', values: 691200x1600}
    promql_expr_test:
      - {expr: *firing, eval_time: 24h, exp_samples: []}
      - expr: *firing
        eval_time: 26h
        exp_samples:
          - {labels: '{alertname="MatriarchJobOverdue",severity="warning",job="shop",name="report"}', value: 1}

  - name: an uninstalled job does not become overdue
    interval: 1m
    input_series:
      - {series: 'matriarch_job_runs_seconds_count{job="shop",instance="a",name="report",outcome="success"}', values: 0x29 stale}
      - {series: 'matriarch_job_runs_seconds_count{job="shop",instance="a",name="report",outcome="failure"}', values: 0x29 stale}
    promql_expr_test:
      - {expr: *firing, eval_time: 27h, exp_samples: []}
