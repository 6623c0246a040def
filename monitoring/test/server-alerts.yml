# The alerts about the resources and data of a server: healthy at first, then faulty, then recovered.
# Run with: promtool test rules monitoring/test/*.yml
rule_files: [../alerts.yml]
tests:
  - name: three elections are tolerated, and five are not
    interval: 1m
    input_series:
      - {series: 'up{job="zk",instance="a"}', values: 1x70}
      - {series: 'znode_count{job="zk",instance="a"}', values: 5x70}
      - {series: 'looking_count{job="zk",instance="a"}', values: 1 1 1 1 2 3 3 3 3 3 4 5 6x58}
    promql_expr_test:
      # Each check lists all alerts that fire.
      - expr: &firing max without (alertstate) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples: []
      - expr: *firing
        eval_time: 29m
        exp_samples:
          - {labels: '{alertname="ZooKeeperElections",severity="warning",job="zk",instance="a"}', value: 1}
      - {expr: *firing, eval_time: 70m, exp_samples: []}

  - name: slow fsyncs
    interval: 1m
    input_series:
      - {series: 'up{job="zk",instance="a"}', values: 1x70}
      - {series: 'znode_count{job="zk",instance="a"}', values: 5x70}
      - {series: 'fsynctime_count{job="zk",instance="a"}', values: 0+1x70}
      - {series: 'fsynctime_sum{job="zk",instance="a"}', values: 0+45x9 465+60x19 1650+45x40}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 29m
        exp_samples:
          - {labels: '{alertname="ZooKeeperSlowDisk",severity="warning",job="zk",instance="a"}', value: 1}
      - {expr: *firing, eval_time: 70m, exp_samples: []}

  - name: slow writes
    interval: 1m
    input_series:
      - {series: 'up{job="zk",instance="a"}', values: 1x70}
      - {series: 'znode_count{job="zk",instance="a"}', values: 5x70}
      - {series: 'updatelatency_count{job="zk",instance="a"}', values: 0+1x70}
      - {series: 'updatelatency_sum{job="zk",instance="a"}', values: 0+90x9 920+110x19 3100+90x40}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 29m
        exp_samples:
          - {labels: '{alertname="ZooKeeperSlowWrites",severity="warning",job="zk",instance="a"}', value: 1}
      - {expr: *firing, eval_time: 70m, exp_samples: []}

  - name: a full disk
    interval: 1m
    input_series:
      - {series: 'up{job="zk",instance="a"}', values: 1x70}
      - {series: 'znode_count{job="zk",instance="a"}', values: 5x70}
      - {series: 'matriarch_disk_size_bytes{job="zk",instance="a",key="log"}', values: 100x70}
      - {series: 'matriarch_disk_free_bytes{job="zk",instance="a",key="log"}', values: 11x9 9x19 11x40}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 29m
        exp_samples:
          - {labels: '{alertname="ZooKeeperDiskFull",severity="critical",job="zk",instance="a",key="log"}', value: 1}
      - {expr: *firing, eval_time: 70m, exp_samples: []}

  - name: a large tree
    interval: 1m
    input_series:
      - {series: 'up{job="zk",instance="a"}', values: 1x70}
      - {series: 'znode_count{job="zk",instance="a"}', values: 5x70}
      - {series: 'matriarch_tree_heap_limit_bytes{job="zk",instance="a"}', values: 100x70}
      - {series: 'matriarch_tree_heap_bytes{job="zk",instance="a"}', values: 79x9 81x19 79x40}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 29m
        exp_samples:
          - {labels: '{alertname="ZooKeeperTreeNearMemoryLimit",severity="warning",job="zk",instance="a"}', value: 1}
      - {expr: *firing, eval_time: 70m, exp_samples: []}

  - name: a full tree
    interval: 1m
    input_series:
      - {series: 'up{job="zk",instance="a"}', values: 1x70}
      - {series: 'znode_count{job="zk",instance="a"}', values: 5x70}
      - {series: 'matriarch_tree_full_rejections{job="zk",instance="a"}', values: 7x9 8+1x19 27x40}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 29m
        exp_samples:
          - {labels: '{alertname="ZooKeeperTreeFull",severity="critical",job="zk",instance="a"}', value: 1}
      - {expr: *firing, eval_time: 70m, exp_samples: []}

  - name: outstanding requests of a server, and of another program
    interval: 1m
    input_series:
      - {series: 'up{job="zk",instance="a"}', values: 1x70}
      - {series: 'znode_count{job="zk",instance="a"}', values: 5x70}
      - {series: 'outstanding_requests{job="zk",instance="a"}', values: 1000x9 1001x19 1000x40}
      - {series: 'up{job="zk",instance="other"}', values: 1x70}
      - {series: 'outstanding_requests{job="zk",instance="other"}', values: 5000x70}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 29m
        exp_samples:
          - {labels: '{alertname="ZooKeeperOutstandingRequests",severity="warning",job="zk",instance="a"}', value: 1}
      - {expr: *firing, eval_time: 70m, exp_samples: []}

  - name: open files of a server, and of another program
    interval: 1m
    input_series:
      - {series: 'up{job="zk",instance="a"}', values: 1x70}
      - {series: 'znode_count{job="zk",instance="a"}', values: 5x70}
      - {series: 'max_file_descriptor_count{job="zk",instance="a"}', values: 100x70}
      - {series: 'open_file_descriptor_count{job="zk",instance="a"}', values: 79x9 81x19 79x40}
      - {series: 'up{job="zk",instance="other"}', values: 1x70}
      - {series: 'max_file_descriptor_count{job="zk",instance="other"}', values: 100x70}
      - {series: 'open_file_descriptor_count{job="zk",instance="other"}', values: 99x70}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 29m
        exp_samples:
          - {labels: '{alertname="ZooKeeperOpenFiles",severity="warning",job="zk",instance="a"}', value: 1}
      - {expr: *firing, eval_time: 70m, exp_samples: []}

  - name: rejected connections of a server, and of another program
    interval: 1m
    input_series:
      - {series: 'up{job="zk",instance="a"}', values: 1x70}
      - {series: 'znode_count{job="zk",instance="a"}', values: 5x70}
      - {series: 'connection_rejected{job="zk",instance="a"}', values: 7x9 8+1x19 27x40}
      - {series: 'up{job="zk",instance="other"}', values: 1x70}
      - {series: 'connection_rejected{job="zk",instance="other"}', values: 0+1x70}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 29m
        exp_samples:
          - {labels: '{alertname="ZooKeeperConnectionsRejected",severity="warning",job="zk",instance="a"}', value: 1}
      - {expr: *firing, eval_time: 70m, exp_samples: []}

  - name: a certificate reaches its last 30 days, and is renewed
    interval: 1m
    input_series:
      - {series: 'up{job="zk",instance="a"}', values: 1x70}
      - {series: 'znode_count{job="zk",instance="a"}', values: 5x70}
      - {series: 'matriarch_certificate_expiry_timestamp_seconds{job="zk",instance="a",key="client"}', values: 2592600x29 9000000x40}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 29m
        exp_samples:
          - {labels: '{alertname="ZooKeeperCertificateExpiring",severity="warning",job="zk",instance="a",key="client"}', value: 1}
      - {expr: *firing, eval_time: 70m, exp_samples: []}

  - name: a client with an expiring certificate moves to another server, and is then restarted with a new one
    interval: 1m
    input_series:
      - {series: 'up{job="zk",instance="a"}', values: 1x70}
      - {series: 'znode_count{job="zk",instance="a"}', values: 5x70}
      - {series: 'matriarch_client_certificate_expiring{job="zk",instance="a",subject="CN=billing"}', values: 1x9 stale}
      - {series: 'matriarch_client_certificate_expiring{job="zk",instance="b",subject="CN=billing"}', values: _x10 1x19 0x40}
      - {series: 'matriarch_client_certificate_expiring{job="zk",instance="a",subject="CN=shop"}', values: 0x70}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="ZooKeeperClientCertificateExpiring",severity="warning",job="zk",subject="CN=billing"}', value: 1}
      - {expr: *firing, eval_time: 70m, exp_samples: []}

  - name: a scraper that may not see subjects learns of an expiring client certificate
    interval: 1m
    input_series:
      - {series: 'matriarch_client_certificate_expiring{job="zk",instance="a"}', values: 1x30}
    alert_rule_test:
      - eval_time: 20m
        alertname: ZooKeeperClientCertificateExpiring
        exp_alerts:
          - exp_labels: {severity: warning, job: zk}
            exp_annotations: {summary: "The certificate of a client expires soon or has expired; install a renewed one, and restart it"}

  - name: unusable TLS files
    interval: 1m
    input_series:
      - {series: 'up{job="zk",instance="a"}', values: 1x70}
      - {series: 'znode_count{job="zk",instance="a"}', values: 5x70}
      - {series: 'matriarch_tls_failing{job="zk",instance="a",key="client"}', values: 0x9 1x19 0x40}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 29m
        exp_samples:
          - {labels: '{alertname="ZooKeeperTlsFailing",severity="warning",job="zk",instance="a",key="client"}', value: 1}
      - {expr: *firing, eval_time: 70m, exp_samples: []}

  - name: the heap of a server, and of another program
    interval: 1m
    input_series:
      - {series: 'up{job="zk",instance="a"}', values: 1x70}
      - {series: 'znode_count{job="zk",instance="a"}', values: 5x70}
      - {series: 'jvm_memory_bytes_max{job="zk",instance="a",area="heap"}', values: 100x70}
      - {series: 'jvm_memory_bytes_used{job="zk",instance="a",area="heap"}', values: 89x9 91x19 89x40}
      - {series: 'jvm_memory_bytes_max{job="zk",instance="other",area="heap"}', values: 100x70}
      - {series: 'jvm_memory_bytes_used{job="zk",instance="other",area="heap"}', values: 99x70}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 29m
        exp_samples:
          - {labels: '{alertname="ZooKeeperMemory",severity="warning",job="zk",instance="a",area="heap"}', value: 1}
      - {expr: *firing, eval_time: 70m, exp_samples: []}

  - name: a large list of children
    interval: 1m
    input_series:
      - {series: 'up{job="zk",instance="a"}', values: 1x70}
      - {series: 'znode_count{job="zk",instance="a"}', values: 5x70}
      - {series: 'matriarch_child_list_limit_bytes{job="zk",instance="a"}', values: 1048575x70}
      - {series: 'matriarch_child_list_max_bytes{job="zk",instance="a"}', values: 520000x9 530000x19 520000x40}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 29m
        exp_samples:
          - {labels: '{alertname="ZooKeeperChildListLarge",severity="warning",job="zk"}', value: 1}
      - {expr: *firing, eval_time: 70m, exp_samples: []}

  - name: a high sequence counter
    interval: 1m
    input_series:
      - {series: 'up{job="zk",instance="a"}', values: 1x70}
      - {series: 'znode_count{job="zk",instance="a"}', values: 5x70}
      - {series: 'matriarch_sequence_counter_max{job="zk",instance="a"}', values: 1600000000x9 1620000000x19 1600000000x40}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 29m
        exp_samples:
          - {labels: '{alertname="ZooKeeperSequenceCounterHigh",severity="warning",job="zk"}', value: 1}
      - {expr: *firing, eval_time: 70m, exp_samples: []}

  - name: an exhausted sequence counter
    interval: 1m
    input_series:
      - {series: 'up{job="zk",instance="a"}', values: 1x70}
      - {series: 'znode_count{job="zk",instance="a"}', values: 5x70}
      - {series: 'matriarch_sequence_counters_exhausted{job="zk",instance="a"}', values: 0x9 1x19 0x40}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 29m
        exp_samples:
          - {labels: '{alertname="ZooKeeperSequenceCounterExhausted",severity="critical",job="zk"}', value: 1}
      - {expr: *firing, eval_time: 70m, exp_samples: []}

  - name: a digest mismatch
    interval: 1m
    input_series:
      - {series: 'up{job="zk",instance="a"}', values: 1x70}
      - {series: 'znode_count{job="zk",instance="a"}', values: 5x70}
      - {series: 'digest_mismatches_count{job="zk",instance="a"}', values: 0x24 1x45}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 29m
        exp_samples:
          - {labels: '{alertname="ZooKeeperDifferentData",severity="critical",job="zk",instance="a"}', value: 1}
      - {expr: *firing, eval_time: 70m, exp_samples: []}

  - name: a server awaits repair
    interval: 1m
    input_series:
      - {series: 'up{job="zk",instance="a"}', values: 1x70}
      - {series: 'znode_count{job="zk",instance="a"}', values: 5x70}
      - {series: 'matriarch_awaiting_repair{job="zk",instance="a"}', values: 0x9 1x19 0x40}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 29m
        exp_samples:
          - {labels: '{alertname="ZooKeeperAwaitingRepair",severity="critical",job="zk",instance="a"}', value: 1}
      - {expr: *firing, eval_time: 70m, exp_samples: []}

  - name: a member has foreign data
    interval: 1m
    input_series:
      - {series: 'up{job="zk",instance="a"}', values: 1x70}
      - {series: 'znode_count{job="zk",instance="a"}', values: 5x70}
      - {series: 'matriarch_foreign_peers{job="zk",instance="a"}', values: 0x9 1x19 0x40}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 29m
        exp_samples:
          - {labels: '{alertname="ZooKeeperForeignHistory",severity="critical",job="zk",instance="a"}', value: 1}
      - {expr: *firing, eval_time: 70m, exp_samples: []}

  - name: damaged files
    interval: 1m
    input_series:
      - {series: 'up{job="zk",instance="a"}', values: 1x70}
      - {series: 'znode_count{job="zk",instance="a"}', values: 5x70}
      - {series: 'matriarch_scrub_damaged_files{job="zk",instance="a"}', values: 0x9 1x19 0x40}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 29m
        exp_samples:
          - {labels: '{alertname="ZooKeeperDamagedFiles",severity="warning",job="zk",instance="a"}', value: 1}
      - {expr: *firing, eval_time: 70m, exp_samples: []}

  - name: data files are removed
    interval: 1m
    input_series:
      - {series: 'up{job="zk",instance="a"}', values: 1x70}
      - {series: 'znode_count{job="zk",instance="a"}', values: 5x70}
      - {series: 'matriarch_data_file_losses{job="zk",instance="a"}', values: 0x9 1x60}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 29m
        exp_samples:
          - {labels: '{alertname="ZooKeeperDataFilesRemoved",severity="warning",job="zk",instance="a"}', value: 1}
      - {expr: *firing, eval_time: 70m, exp_samples: []}

  - name: a restart is at risk
    interval: 1m
    input_series:
      - {series: 'up{job="zk",instance="a"}', values: 1x70}
      - {series: 'znode_count{job="zk",instance="a"}', values: 5x70}
      - {series: 'matriarch_scrub_restart_at_risk{job="zk",instance="a"}', values: 0x9 1x19 0x40}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 29m
        exp_samples:
          - {labels: '{alertname="ZooKeeperRestartAtRisk",severity="critical",job="zk",instance="a"}', value: 1}
      - {expr: *firing, eval_time: 70m, exp_samples: []}
