# The alerts about outages and backups, with the targets and labels that static and Kubernetes scrape jobs produce.
# Run with: promtool test rules monitoring/test/*.yml
rule_files: [../alerts.yml]
tests:
  - name: a lost quorum in a job that has other programs too
    interval: 1m
    input_series:
      - {series: 'up{job="kubernetes-pods",instance="a"}', values: 1x40}
      - {series: 'znode_count{job="kubernetes-pods",instance="a"}', values: 5x9 stale _x9 5x20}
      - {series: 'up{job="kubernetes-pods",instance="b"}', values: 1x9 0x9 1x20}
      - {series: 'znode_count{job="kubernetes-pods",instance="b"}', values: 5x9 stale _x9 5x20}
      - {series: 'up{job="kubernetes-pods",instance="web"}', values: 1x40}
      - {series: 'up{job="kubernetes-pods",instance="dead-web"}', values: 0x40}
    promql_expr_test:
      # Each check lists all alerts that fire.
      - expr: &firing max without (alertstate) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples: []
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="ZooKeeperNoService",severity="critical",job="kubernetes-pods"}', value: 1}
          - {labels: '{alertname="ZooKeeperServerNotServing",severity="warning",job="kubernetes-pods",instance="a"}', value: 1}
          - {labels: '{alertname="ZooKeeperServerDown",severity="warning",job="kubernetes-pods",instance="b"}', value: 1}
      - {expr: *firing, eval_time: 21m, exp_samples: []}
    alert_rule_test:
      - eval_time: 15m
        alertname: ZooKeeperNoService
        exp_alerts:
          - exp_labels: {severity: critical, job: "kubernetes-pods"}
            exp_annotations:
              summary: "kubernetes-pods is not serving clients because it has no leader. Look for 'no leader for' in the servers' logs;
                see docs/guide/disaster-recovery.md"

  - name: a failover that one scrape sees
    interval: 1m
    input_series:
      - {series: 'up{job="zk",instance="a"}', values: 1x20}
      - {series: 'znode_count{job="zk",instance="a"}', values: 5x9 stale 5x9}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 11m, exp_samples: []}

  - name: a server that never started, in prod-zookeeper
    interval: 1m
    input_series:
      - {series: 'up{job="prod-zookeeper",instance="a"}', values: 0x10}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="ZooKeeperNoService",severity="critical",job="prod-zookeeper"}', value: 1}
          - {labels: '{alertname="ZooKeeperServerDown",severity="warning",job="prod-zookeeper",instance="a"}', value: 1}

  - name: a server that never started, in matriarch
    interval: 1m
    input_series:
      - {series: 'up{job="matriarch",instance="a"}', values: 0x10}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="ZooKeeperNoService",severity="critical",job="matriarch"}', value: 1}
          - {labels: '{alertname="ZooKeeperServerDown",severity="warning",job="matriarch",instance="a"}', value: 1}

  - name: a pod that never started
    interval: 1m
    input_series:
      - {series: 'up{job="kubernetes-pods",app_kubernetes_io_name="matriarch",instance="a"}', values: 0x10}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="ZooKeeperNoService",severity="critical",job="kubernetes-pods"}', value: 1}
          - labels: '{alertname="ZooKeeperServerDown",severity="warning",
              job="kubernetes-pods",app_kubernetes_io_name="matriarch",instance="a"}'
            value: 1

  - name: a server in read-only mode has no quorum
    interval: 1m
    input_series:
      - {series: 'up{job="zk",instance="a"}', values: 1x40}
      - {series: 'znode_count{job="zk",instance="a"}', values: 5x40}
      - {series: 'quorum_size{job="zk",instance="a"}', values: 3x40}
      - {series: 'matriarch_awaiting_repair{job="zk",instance="a"}', values: 0x40}
      - {series: 'uptime{job="zk",instance="a"}', values: 1000x9 stale _x9 1000x20}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="ZooKeeperNoService",severity="critical",job="zk"}', value: 1}
          - {labels: '{alertname="ZooKeeperServerNotServing",severity="warning",job="zk",instance="a"}', value: 1}
      - {expr: *firing, eval_time: 21m, exp_samples: []}

  - name: ensembles that differ only in cluster do not mask each other
    interval: 1m
    input_series:
      - {series: 'up{job="zk",cluster="good",instance="a"}', values: 1x20}
      - {series: 'znode_count{job="zk",cluster="good",instance="a"}', values: 5x20}
      - {series: 'synced_followers{job="zk",cluster="good",instance="a"}', values: 2x20}
      - {series: 'quorum_size{job="zk",cluster="good",instance="a"}', values: 3x20}
      - {series: 'up{job="zk",cluster="weak",instance="b"}', values: 1x20}
      - {series: 'znode_count{job="zk",cluster="weak",instance="b"}', values: 5x20}
      - {series: 'synced_followers{job="zk",cluster="weak",instance="b"}', values: 3x20}
      - {series: 'quorum_size{job="zk",cluster="weak",instance="b"}', values: 5x20}
      - {series: 'up{job="zk",cluster="down",instance="c"}', values: 1x9 0x10}
      - {series: 'znode_count{job="zk",cluster="down",instance="c"}', values: 5x9 stale}
      - {series: 'up{job="zk",cluster="gone",instance="d"}', values: 1x9 stale}
      - {series: 'znode_count{job="zk",cluster="gone",instance="d"}', values: 5x9 stale}
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="ZooKeeperFollowerMissing",severity="warning",job="zk",cluster="weak"}', value: 1}
          - {labels: '{alertname="ZooKeeperNoService",severity="critical",job="zk",cluster="down"}', value: 1}
          - {labels: '{alertname="ZooKeeperServerDown",severity="warning",job="zk",cluster="down",instance="c"}', value: 1}
          - {labels: '{alertname="ZooKeeperEnsembleMissing",severity="critical",job="zk",cluster="gone"}', value: 1}

  - name: ensembles that differ only in job do not mask each other
    interval: 1m
    input_series:
      - {series: 'up{job="good",instance="a"}', values: 1x20}
      - {series: 'znode_count{job="good",instance="a"}', values: 5x20}
      - {series: 'synced_followers{job="good",instance="a"}', values: 2x20}
      - {series: 'quorum_size{job="good",instance="a"}', values: 3x20}
      - {series: 'up{job="weak",instance="b"}', values: 1x20}
      - {series: 'znode_count{job="weak",instance="b"}', values: 5x20}
      - {series: 'synced_followers{job="weak",instance="b"}', values: 3x20}
      - {series: 'quorum_size{job="weak",instance="b"}', values: 5x20}
      - {series: 'up{job="down",instance="c"}', values: 1x9 0x10}
      - {series: 'znode_count{job="down",instance="c"}', values: 5x9 stale}
      - {series: 'up{job="gone",instance="d"}', values: 1x9 stale}
      - {series: 'znode_count{job="gone",instance="d"}', values: 5x9 stale}
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="ZooKeeperFollowerMissing",severity="warning",job="weak"}', value: 1}
          - {labels: '{alertname="ZooKeeperNoService",severity="critical",job="down"}', value: 1}
          - {labels: '{alertname="ZooKeeperServerDown",severity="warning",job="down",instance="c"}', value: 1}
          - {labels: '{alertname="ZooKeeperEnsembleMissing",severity="critical",job="gone"}', value: 1}

  - name: ensembles that differ only in namespace do not mask each other
    interval: 1m
    input_series:
      - {series: 'up{job="zk",namespace="good",instance="a"}', values: 1x20}
      - {series: 'znode_count{job="zk",namespace="good",instance="a"}', values: 5x20}
      - {series: 'synced_followers{job="zk",namespace="good",instance="a"}', values: 2x20}
      - {series: 'quorum_size{job="zk",namespace="good",instance="a"}', values: 3x20}
      - {series: 'up{job="zk",namespace="weak",instance="b"}', values: 1x20}
      - {series: 'znode_count{job="zk",namespace="weak",instance="b"}', values: 5x20}
      - {series: 'synced_followers{job="zk",namespace="weak",instance="b"}', values: 3x20}
      - {series: 'quorum_size{job="zk",namespace="weak",instance="b"}', values: 5x20}
      - {series: 'up{job="zk",namespace="down",instance="c"}', values: 1x9 0x10}
      - {series: 'znode_count{job="zk",namespace="down",instance="c"}', values: 5x9 stale}
      - {series: 'up{job="zk",namespace="gone",instance="d"}', values: 1x9 stale}
      - {series: 'znode_count{job="zk",namespace="gone",instance="d"}', values: 5x9 stale}
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="ZooKeeperFollowerMissing",severity="warning",job="zk",namespace="weak"}', value: 1}
          - {labels: '{alertname="ZooKeeperNoService",severity="critical",job="zk",namespace="down"}', value: 1}
          - {labels: '{alertname="ZooKeeperServerDown",severity="warning",job="zk",namespace="down",instance="c"}', value: 1}
          - {labels: '{alertname="ZooKeeperEnsembleMissing",severity="critical",job="zk",namespace="gone"}', value: 1}

  - name: ensembles that differ only in kubernetes_namespace do not mask each other
    interval: 1m
    input_series:
      - {series: 'up{job="zk",kubernetes_namespace="good",instance="a"}', values: 1x20}
      - {series: 'znode_count{job="zk",kubernetes_namespace="good",instance="a"}', values: 5x20}
      - {series: 'synced_followers{job="zk",kubernetes_namespace="good",instance="a"}', values: 2x20}
      - {series: 'quorum_size{job="zk",kubernetes_namespace="good",instance="a"}', values: 3x20}
      - {series: 'up{job="zk",kubernetes_namespace="weak",instance="b"}', values: 1x20}
      - {series: 'znode_count{job="zk",kubernetes_namespace="weak",instance="b"}', values: 5x20}
      - {series: 'synced_followers{job="zk",kubernetes_namespace="weak",instance="b"}', values: 3x20}
      - {series: 'quorum_size{job="zk",kubernetes_namespace="weak",instance="b"}', values: 5x20}
      - {series: 'up{job="zk",kubernetes_namespace="down",instance="c"}', values: 1x9 0x10}
      - {series: 'znode_count{job="zk",kubernetes_namespace="down",instance="c"}', values: 5x9 stale}
      - {series: 'up{job="zk",kubernetes_namespace="gone",instance="d"}', values: 1x9 stale}
      - {series: 'znode_count{job="zk",kubernetes_namespace="gone",instance="d"}', values: 5x9 stale}
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="ZooKeeperFollowerMissing",severity="warning",job="zk",kubernetes_namespace="weak"}', value: 1}
          - {labels: '{alertname="ZooKeeperNoService",severity="critical",job="zk",kubernetes_namespace="down"}', value: 1}
          - {labels: '{alertname="ZooKeeperServerDown",severity="warning",job="zk",kubernetes_namespace="down",instance="c"}', value: 1}
          - {labels: '{alertname="ZooKeeperEnsembleMissing",severity="critical",job="zk",kubernetes_namespace="gone"}', value: 1}

  - name: ensembles that differ only in app_kubernetes_io_instance do not mask each other
    interval: 1m
    input_series:
      - {series: 'up{job="zk",app_kubernetes_io_instance="good",instance="a"}', values: 1x20}
      - {series: 'znode_count{job="zk",app_kubernetes_io_instance="good",instance="a"}', values: 5x20}
      - {series: 'synced_followers{job="zk",app_kubernetes_io_instance="good",instance="a"}', values: 2x20}
      - {series: 'quorum_size{job="zk",app_kubernetes_io_instance="good",instance="a"}', values: 3x20}
      - {series: 'up{job="zk",app_kubernetes_io_instance="weak",instance="b"}', values: 1x20}
      - {series: 'znode_count{job="zk",app_kubernetes_io_instance="weak",instance="b"}', values: 5x20}
      - {series: 'synced_followers{job="zk",app_kubernetes_io_instance="weak",instance="b"}', values: 3x20}
      - {series: 'quorum_size{job="zk",app_kubernetes_io_instance="weak",instance="b"}', values: 5x20}
      - {series: 'up{job="zk",app_kubernetes_io_instance="down",instance="c"}', values: 1x9 0x10}
      - {series: 'znode_count{job="zk",app_kubernetes_io_instance="down",instance="c"}', values: 5x9 stale}
      - {series: 'up{job="zk",app_kubernetes_io_instance="gone",instance="d"}', values: 1x9 stale}
      - {series: 'znode_count{job="zk",app_kubernetes_io_instance="gone",instance="d"}', values: 5x9 stale}
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="ZooKeeperFollowerMissing",severity="warning",job="zk",app_kubernetes_io_instance="weak"}', value: 1}
          - {labels: '{alertname="ZooKeeperNoService",severity="critical",job="zk",app_kubernetes_io_instance="down"}', value: 1}
          - labels: '{alertname="ZooKeeperServerDown",severity="warning",job="zk",app_kubernetes_io_instance="down",instance="c"}'
            value: 1
          - {labels: '{alertname="ZooKeeperEnsembleMissing",severity="critical",job="zk",app_kubernetes_io_instance="gone"}', value: 1}

  - name: ensembles that differ only in ensemble do not mask each other
    interval: 1m
    input_series:
      - {series: 'up{job="zk",ensemble="good",instance="a"}', values: 1x20}
      - {series: 'znode_count{job="zk",ensemble="good",instance="a"}', values: 5x20}
      - {series: 'synced_followers{job="zk",ensemble="good",instance="a"}', values: 2x20}
      - {series: 'quorum_size{job="zk",ensemble="good",instance="a"}', values: 3x20}
      - {series: 'up{job="zk",ensemble="weak",instance="b"}', values: 1x20}
      - {series: 'znode_count{job="zk",ensemble="weak",instance="b"}', values: 5x20}
      - {series: 'synced_followers{job="zk",ensemble="weak",instance="b"}', values: 3x20}
      - {series: 'quorum_size{job="zk",ensemble="weak",instance="b"}', values: 5x20}
      - {series: 'up{job="zk",ensemble="down",instance="c"}', values: 1x9 0x10}
      - {series: 'znode_count{job="zk",ensemble="down",instance="c"}', values: 5x9 stale}
      - {series: 'up{job="zk",ensemble="gone",instance="d"}', values: 1x9 stale}
      - {series: 'znode_count{job="zk",ensemble="gone",instance="d"}', values: 5x9 stale}
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="ZooKeeperFollowerMissing",severity="warning",job="zk",ensemble="weak"}', value: 1}
          - {labels: '{alertname="ZooKeeperNoService",severity="critical",job="zk",ensemble="down"}', value: 1}
          - {labels: '{alertname="ZooKeeperServerDown",severity="warning",job="zk",ensemble="down",instance="c"}', value: 1}
          - {labels: '{alertname="ZooKeeperEnsembleMissing",severity="critical",job="zk",ensemble="gone"}', value: 1}

  - name: a follower leaves and returns
    interval: 1m
    input_series:
      - {series: 'up{job="zk",instance="a"}', values: 1x40}
      - {series: 'znode_count{job="zk",instance="a"}', values: 5x40}
      - {series: 'quorum_size{job="zk",instance="a"}', values: 3x40}
      - {series: 'synced_followers{job="zk",instance="a"}', values: 2x9 1x9 2x20}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="ZooKeeperFollowerMissing",severity="warning",job="zk"}', value: 1}
      - {expr: *firing, eval_time: 21m, exp_samples: []}

  - name: all pods are deleted, and return with new addresses
    interval: 1m
    input_series:
      - {series: 'up{job="matriarch",app_kubernetes_io_instance="zk",instance="a"}', values: 1x9 stale}
      - {series: 'znode_count{job="matriarch",app_kubernetes_io_instance="zk",instance="a"}', values: 5x9 stale}
      - {series: 'up{job="matriarch",app_kubernetes_io_instance="zk",instance="b"}', values: _x20 1x20}
      - {series: 'znode_count{job="matriarch",app_kubernetes_io_instance="zk",instance="b"}', values: _x20 5x20}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="ZooKeeperEnsembleMissing",severity="critical",job="matriarch",app_kubernetes_io_instance="zk"}', value: 1}
      - {expr: *firing, eval_time: 21m, exp_samples: []}
    alert_rule_test:
      - eval_time: 15m
        alertname: ZooKeeperEnsembleMissing
        exp_alerts:
          - exp_labels: {severity: critical, job: "matriarch", app_kubernetes_io_instance: "zk"}
            exp_annotations:
              summary: "zk has no servers left to scrape: its pods are deleted or Pending. This alert ends after an hour, even if the
                servers do not return"

  - name: an ensemble is uninstalled
    interval: 1m
    input_series:
      - {series: 'up{job="matriarch",app_kubernetes_io_instance="zk",instance="a"}', values: 1x9 stale}
      - {series: 'znode_count{job="matriarch",app_kubernetes_io_instance="zk",instance="a"}', values: 5x9 stale}
    promql_expr_test:
      - expr: *firing
        eval_time: 65m
        exp_samples:
          - {labels: '{alertname="ZooKeeperEnsembleMissing",severity="critical",job="matriarch",app_kubernetes_io_instance="zk"}', value: 1}
      - {expr: *firing, eval_time: 71m, exp_samples: []}

  - name: an ensemble is scaled down
    interval: 1m
    input_series:
      - {series: 'up{job="zk",instance="a"}', values: 1x30}
      - {series: 'znode_count{job="zk",instance="a"}', values: 5x30}
      - {series: 'up{job="zk",instance="b"}', values: 1x9 0 stale}
      - {series: 'znode_count{job="zk",instance="b"}', values: 5x9 stale}
      - {series: 'quorum_size{job="zk",instance="a"}', values: 4x9 3x20}
      - {series: 'synced_followers{job="zk",instance="a"}', values: 3x9 2x20}
    promql_expr_test:
      - {expr: *firing, eval_time: 11m, exp_samples: []}
      - {expr: *firing, eval_time: 20m, exp_samples: []}

  - name: a job is renamed
    interval: 1m
    input_series:
      - {series: 'up{job="zk",instance="a"}', values: 1x9 stale}
      - {series: 'znode_count{job="zk",instance="a"}', values: 5x9 stale}
      - {series: 'up{job="new",instance="a"}', values: _x10 1x20}
      - {series: 'znode_count{job="new",instance="a"}', values: _x10 5x20}
    promql_expr_test:
      - {expr: *firing, eval_time: 20m, exp_samples: []}

  - name: a release moves to another job while its pods are replaced
    interval: 1m
    input_series:
      - {series: 'up{job="kubernetes-pods",app_kubernetes_io_instance="zk",instance="a"}', values: 1x9 stale}
      - {series: 'znode_count{job="kubernetes-pods",app_kubernetes_io_instance="zk",instance="a"}', values: 5x9 stale}
      - {series: 'up{job="matriarch",app_kubernetes_io_instance="zk",instance="b"}', values: _x10 1x20}
      - {series: 'znode_count{job="matriarch",app_kubernetes_io_instance="zk",instance="b"}', values: _x10 5x20}
    promql_expr_test:
      - {expr: *firing, eval_time: 20m, exp_samples: []}

  - name: another program's pod gets the address of a server
    interval: 1m
    input_series:
      - {series: 'up{job="zk",instance="a",pod="zk-0"}', values: 1x9 stale}
      - {series: 'znode_count{job="zk",instance="a",pod="zk-0"}', values: 5x9 stale}
      - {series: 'up{job="zk",instance="b",pod="zk-0"}', values: _x10 1x20}
      - {series: 'znode_count{job="zk",instance="b",pod="zk-0"}', values: _x10 5x20}
      - {series: 'up{job="zk",instance="a",pod="web"}', values: _x10 1x9 0x10}
    promql_expr_test:
      - {expr: *firing, eval_time: 15m, exp_samples: []}
      - {expr: *firing, eval_time: 25m, exp_samples: []}

  - name: a backup in the job of the servers is not a server
    interval: 1m
    input_series:
      - {series: 'up{job="zookeeper",instance="a"}', values: 1x20}
      - {series: 'znode_count{job="zookeeper",instance="a"}', values: 5x20}
      - {series: 'up{job="zookeeper",instance="backup"}', values: 1x9 0x10}
      - {series: 'matriarch_backup_current_timestamp_seconds{job="zookeeper",instance="backup"}', values: 0+60x9 stale}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - {expr: *firing, eval_time: 15m, exp_samples: []}

  - name: a backup, known by its job, does not start at first
    interval: 1m
    input_series:
      - {series: 'up{job="zookeeper-backup",instance="b"}', values: 0x19 1x10}
      - {series: 'matriarch_backup_current_timestamp_seconds{job="zookeeper-backup",instance="b"}', values: _x20 1200+60x10}
    promql_expr_test:
      - {expr: *firing, eval_time: 14m, exp_samples: []}
      - expr: *firing
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="ZooKeeperBackupNotReporting",severity="warning",job="zookeeper-backup",instance="b"}', value: 1}
      - {expr: *firing, eval_time: 21m, exp_samples: []}

  - name: a backup, known by the chart's job, does not start at first
    interval: 1m
    input_series:
      - {series: 'up{job="matriarch-backup",instance="b"}', values: 0x19 1x10}
      - {series: 'matriarch_backup_current_timestamp_seconds{job="matriarch-backup",instance="b"}', values: _x20 1200+60x10}
    promql_expr_test:
      - {expr: *firing, eval_time: 14m, exp_samples: []}
      - expr: *firing
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="ZooKeeperBackupNotReporting",severity="warning",job="matriarch-backup",instance="b"}', value: 1}
      - {expr: *firing, eval_time: 21m, exp_samples: []}

  - name: a backup, known by its label, does not start at first
    interval: 1m
    input_series:
      - {series: 'up{job="zookeeper",app_kubernetes_io_name="matriarch-backup",instance="b"}', values: 0x19 1x10}
      - series: 'matriarch_backup_current_timestamp_seconds{job="zookeeper",app_kubernetes_io_name="matriarch-backup",instance="b"}'
        values: _x20 1200+60x10
    promql_expr_test:
      - {expr: *firing, eval_time: 14m, exp_samples: []}
      - expr: *firing
        eval_time: 16m
        exp_samples:
          - labels: '{alertname="ZooKeeperBackupNotReporting",severity="warning",
              job="zookeeper",app_kubernetes_io_name="matriarch-backup",instance="b"}'
            value: 1
      - {expr: *firing, eval_time: 21m, exp_samples: []}

  - name: a backup falls behind and catches up, while its namesake in another cluster is current
    interval: 1m
    input_series:
      - series: 'matriarch_backup_current_timestamp_seconds{backup="5f3a09c1",cluster="x"}'
        values: 0+60x9 540x19 1800+60x10
      - {series: 'matriarch_backup_max_age_seconds{backup="5f3a09c1",cluster="x"}', values: 300x40}
      - {series: 'matriarch_backup_current_timestamp_seconds{backup="5f3a09c1",cluster="y"}', values: 0+60x40}
      - {series: 'matriarch_backup_max_age_seconds{backup="5f3a09c1",cluster="y"}', values: 300x40}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 25m
        exp_samples:
          - {labels: '{alertname="ZooKeeperBackupStale",severity="critical",backup="5f3a09c1",cluster="x"}', value: 1}
      - {expr: *firing, eval_time: 31m, exp_samples: []}

  - name: one session leaks ephemeral znodes until it is closed
    interval: 1m
    input_series:
      - {series: 'matriarch_session_ephemerals_max{job="zk",instance="a"}', values: 0+1000x40 3x20}
      - {series: 'matriarch_session_ephemerals_max{job="zk",instance="b"}', values: 0+1000x40 3x20}
      - {series: 'ephemerals_count{job="zk",instance="a"}', values: 900+1000x40 900x20}
      - {series: 'global_sessions{job="zk",instance="a"}', values: 900x60}
    promql_expr_test:
      - {expr: *firing, eval_time: 20m, exp_samples: []}
      - expr: *firing
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="ZooKeeperEphemeralLeak",severity="warning",job="zk"}', value: 1}
      - {expr: *firing, eval_time: 42m, exp_samples: []}
    alert_rule_test:
      - eval_time: 30m
        alertname: ZooKeeperEphemeralLeak
        exp_alerts:
          - exp_labels: {severity: warning, job: zk}
            exp_annotations:
              summary: A session of zk has grown to 30k ephemeral znodes; run matriarch ensemble sessions to find and close it

  - name: a leak on ZooKeeper servers, many small sessions, and a large one that does not grow
    interval: 1m
    input_series:
      - {series: 'ephemerals_count{job="apache",instance="a"}', values: 0+1000x90}
      - {series: 'global_sessions{job="apache",instance="a"}', values: 4x90}
      - {series: 'ephemerals_count{job="many",instance="a"}', values: 0+1000x90}
      - {series: 'global_sessions{job="many",instance="a"}', values: 0+500x90}
      - {series: 'matriarch_session_ephemerals_max{job="many",instance="a"}', values: 2x90}
      - {series: 'matriarch_session_ephemerals_max{job="large",instance="a"}', values: 50000+1x90}
    promql_expr_test:
      - expr: *firing
        eval_time: 80m
        exp_samples:
          - {labels: '{alertname="ZooKeeperEphemeralLeak",severity="warning",job="apache"}', value: 1}
