# The alerts about the elections and jobs of services.
# Run with: promtool test rules monitoring/test/*.yml
rule_files: [../alerts.yml]
tests:
  - name: an election loses its leader, and gets another
    interval: 1m
    input_series:
      - {series: 'matriarch_candidacy_leading{job="shop",instance="a",path="/orders"}', values: 1x9 stale}
      - {series: 'matriarch_candidacy_leading{job="shop",instance="b",path="/orders"}', values: 0x19 1x20}
      - {series: 'matriarch_candidacy_leading{job="shop",instance="b",path="/other"}', values: 1x40}
    promql_expr_test:
      # Each check lists all alerts that fire.
      - expr: &firing max without (alertstate) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples: []
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="MatriarchElectionWithoutLeader",severity="critical",job="shop",path="/orders"}', value: 1}
      - {expr: *firing, eval_time: 21m, exp_samples: []}
    alert_rule_test:
      - eval_time: 15m
        alertname: MatriarchElectionWithoutLeader
        exp_alerts:
          - exp_labels: {severity: critical, job: "shop", path: "/orders"}
            exp_annotations:
              summary: "The election /orders of shop has no leader; run matriarch leader --path /orders"

  - name: a failover that one scrape sees
    interval: 1m
    input_series:
      - {series: 'matriarch_candidacy_leading{job="shop",instance="a",path="/orders"}', values: 1x9 0x10}
      - {series: 'matriarch_candidacy_leading{job="shop",instance="b",path="/orders"}', values: 0x10 1x9}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - {expr: *firing, eval_time: 11m, exp_samples: []}

  - name: an election spans two jobs with the same ensemble label
    interval: 1m
    input_series:
      - {series: 'matriarch_candidacy_leading{job="blue",ensemble="x",path="/orders"}', values: 1x9 0x10}
      - {series: 'matriarch_candidacy_leading{job="green",ensemble="x",path="/orders"}', values: 0x20}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="MatriarchElectionWithoutLeader",severity="critical",ensemble="x",path="/orders"}', value: 1}

  - name: all candidates are lost, return, and are uninstalled
    interval: 1m
    input_series:
      - {series: 'matriarch_candidacy_leading{job="shop",instance="a",path="/orders"}', values: 1x9 stale}
      - {series: 'matriarch_candidacy_leading{job="shop",instance="b",path="/orders"}', values: _x20 1x9 stale}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="MatriarchElectionMissing",severity="warning",job="shop",path="/orders"}', value: 1}
      - {expr: *firing, eval_time: 21m, exp_samples: []}
      - expr: *firing
        eval_time: 85m
        exp_samples:
          - {labels: '{alertname="MatriarchElectionMissing",severity="warning",job="shop",path="/orders"}', value: 1}
      - {expr: *firing, eval_time: 91m, exp_samples: []}

  - name: a session has a brief problem, and then a lasting one
    interval: 1m
    input_series:
      - {series: 'matriarch_session_problems{job="shop",instance="a",cause="denied"}', values: 0 1x3 0x4 1x9 0x10}
    promql_expr_test:
      - {expr: *firing, eval_time: 4m, exp_samples: []}
      - expr: *firing
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="MatriarchSessionProblem",severity="warning",job="shop",instance="a",cause="denied"}', value: 1}
      - {expr: *firing, eval_time: 21m, exp_samples: []}

  - name: a frequent job starts to fail, and recovers
    interval: 1m
    input_series:
      - {series: 'matriarch_job_runs_seconds_count{job="shop",instance="a",name="report",outcome="success"}', values: 0+1x9 9x29 10+1x20}
      - {series: 'matriarch_job_runs_seconds_count{job="shop",instance="a",name="report",outcome="failure"}', values: 0x9 1+1x29 30x20}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 35m
        exp_samples:
          - {labels: '{alertname="MatriarchJobFailing",severity="warning",job="shop",name="report"}', value: 1}
      - {expr: *firing, eval_time: 41m, exp_samples: []}
    alert_rule_test:
      - eval_time: 35m
        alertname: MatriarchJobFailing
        exp_alerts:
          - exp_labels: {severity: warning, job: "shop", name: "report"}
            exp_annotations:
              summary: "The job report of shop failed and has not succeeded since; read the logs of its instances"

  - name: a job fails on one instance, but keeps succeeding on another
    interval: 1m
    input_series:
      - {series: 'matriarch_job_runs_seconds_count{job="shop",instance="a",name="report",outcome="success"}', values: 0x60}
      - {series: 'matriarch_job_runs_seconds_count{job="shop",instance="a",name="report",outcome="failure"}', values: 0+1x60}
      - {series: 'matriarch_job_runs_seconds_count{job="shop",instance="b",name="report",outcome="success"}', values: 0+1x60}
      - {series: 'matriarch_job_runs_seconds_count{job="shop",instance="b",name="report",outcome="failure"}', values: 0x60}
    promql_expr_test:
      - {expr: *firing, eval_time: 50m, exp_samples: []}

  - name: the failure of a rare job outlives its pod, until the next success
    interval: 1m
    input_series:
      - {series: 'matriarch_job_runs_seconds_count{job="shop",instance="a",name="report",outcome="success"}', values: 0x19 stale}
      - {series: 'matriarch_job_runs_seconds_count{job="shop",instance="a",name="report",outcome="failure"}', values: 0x9 1x9 stale}
      - {series: 'matriarch_job_runs_seconds_count{job="shop",instance="b",name="report",outcome="success"}', values: _x21 0x98 1x10}
      - {series: 'matriarch_job_runs_seconds_count{job="shop",instance="b",name="report",outcome="failure"}', values: _x21 0x110}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 100m
        exp_samples:
          - {labels: '{alertname="MatriarchJobFailing",severity="warning",job="shop",name="report"}', value: 1}
      - {expr: *firing, eval_time: 121m, exp_samples: []}

  - name: a new pod succeeds before its first scrape
    interval: 1m
    input_series:
      - {series: 'matriarch_job_runs_seconds_count{job="shop",instance="a",name="report",outcome="success"}', values: 0x39 stale}
      - {series: 'matriarch_job_runs_seconds_count{job="shop",instance="a",name="report",outcome="failure"}', values: 0x9 1x29 stale}
      - {series: 'matriarch_job_runs_seconds_count{job="shop",instance="b",name="report",outcome="success"}', values: _x40 1x30}
      - {series: 'matriarch_job_runs_seconds_count{job="shop",instance="b",name="report",outcome="failure"}', values: _x40 0x30}
    promql_expr_test:
      - expr: *firing
        eval_time: 35m
        exp_samples:
          - {labels: '{alertname="MatriarchJobFailing",severity="warning",job="shop",name="report"}', value: 1}
      - {expr: *firing, eval_time: 41m, exp_samples: []}
      - {expr: *firing, eval_time: 65m, exp_samples: []}

  - name: a restart resets the counters, and is neither a success nor a failure
    interval: 1m
    input_series:
      - {series: 'matriarch_job_runs_seconds_count{job="shop",instance="a",name="report",outcome="success"}', values: 0+1x9 9x29 0x30}
      - {series: 'matriarch_job_runs_seconds_count{job="shop",instance="a",name="report",outcome="failure"}', values: 0x19 1x19 0x30}
      - {series: 'matriarch_job_runs_seconds_count{job="shop",instance="a",name="good",outcome="success"}', values: 0x19 1x19 0x30}
      - {series: 'matriarch_job_runs_seconds_count{job="shop",instance="a",name="good",outcome="failure"}', values: 0x9 1x29 0x30}
    promql_expr_test:
      - expr: *firing
        eval_time: 65m
        exp_samples:
          - {labels: '{alertname="MatriarchJobFailing",severity="warning",job="shop",name="report"}', value: 1}

  - name: a job spans two scrape jobs with the same ensemble label
    interval: 1m
    input_series:
      - {series: 'matriarch_job_runs_seconds_count{job="blue",ensemble="x",name="report",outcome="success"}', values: 0x19 1x30}
      - {series: 'matriarch_job_runs_seconds_count{job="blue",ensemble="x",name="report",outcome="failure"}', values: 0x50}
      - {series: 'matriarch_job_runs_seconds_count{job="green",ensemble="x",name="report",outcome="success"}', values: 0x50}
      - {series: 'matriarch_job_runs_seconds_count{job="green",ensemble="x",name="report",outcome="failure"}', values: 0x9 1x40}
    promql_expr_test:
      - {expr: *firing, eval_time: 45m, exp_samples: []}

  - name: services that differ only in cluster do not mask each other
    interval: 1m
    input_series:
      - {series: 'matriarch_candidacy_leading{cluster="good",path="/orders"}', values: 1x40}
      - {series: 'matriarch_candidacy_leading{cluster="bad",path="/orders"}', values: 0x40}
      - {series: 'matriarch_job_runs_seconds_count{cluster="good",name="report",outcome="success"}', values: 0+1x40}
      - {series: 'matriarch_job_runs_seconds_count{cluster="good",name="report",outcome="failure"}', values: 0x40}
      - {series: 'matriarch_job_runs_seconds_count{cluster="bad",name="report",outcome="success"}', values: 0x40}
      - {series: 'matriarch_job_runs_seconds_count{cluster="bad",name="report",outcome="failure"}', values: 0+1x40}
    promql_expr_test:
      - expr: *firing
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="MatriarchElectionWithoutLeader",severity="critical",cluster="bad",path="/orders"}', value: 1}
          - {labels: '{alertname="MatriarchJobFailing",severity="warning",cluster="bad",name="report"}', value: 1}

  - name: services that differ only in job do not mask each other
    interval: 1m
    input_series:
      - {series: 'matriarch_candidacy_leading{job="good",path="/orders"}', values: 1x40}
      - {series: 'matriarch_candidacy_leading{job="bad",path="/orders"}', values: 0x40}
      - {series: 'matriarch_job_runs_seconds_count{job="good",name="report",outcome="success"}', values: 0+1x40}
      - {series: 'matriarch_job_runs_seconds_count{job="good",name="report",outcome="failure"}', values: 0x40}
      - {series: 'matriarch_job_runs_seconds_count{job="bad",name="report",outcome="success"}', values: 0x40}
      - {series: 'matriarch_job_runs_seconds_count{job="bad",name="report",outcome="failure"}', values: 0+1x40}
    promql_expr_test:
      - expr: *firing
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="MatriarchElectionWithoutLeader",severity="critical",job="bad",path="/orders"}', value: 1}
          - {labels: '{alertname="MatriarchJobFailing",severity="warning",job="bad",name="report"}', value: 1}

  - name: services that differ only in namespace do not mask each other
    interval: 1m
    input_series:
      - {series: 'matriarch_candidacy_leading{namespace="good",path="/orders"}', values: 1x40}
      - {series: 'matriarch_candidacy_leading{namespace="bad",path="/orders"}', values: 0x40}
      - {series: 'matriarch_job_runs_seconds_count{namespace="good",name="report",outcome="success"}', values: 0+1x40}
      - {series: 'matriarch_job_runs_seconds_count{namespace="good",name="report",outcome="failure"}', values: 0x40}
      - {series: 'matriarch_job_runs_seconds_count{namespace="bad",name="report",outcome="success"}', values: 0x40}
      - {series: 'matriarch_job_runs_seconds_count{namespace="bad",name="report",outcome="failure"}', values: 0+1x40}
    promql_expr_test:
      - expr: *firing
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="MatriarchElectionWithoutLeader",severity="critical",namespace="bad",path="/orders"}', value: 1}
          - {labels: '{alertname="MatriarchJobFailing",severity="warning",namespace="bad",name="report"}', value: 1}

  - name: services that differ only in kubernetes_namespace do not mask each other
    interval: 1m
    input_series:
      - {series: 'matriarch_candidacy_leading{kubernetes_namespace="good",path="/orders"}', values: 1x40}
      - {series: 'matriarch_candidacy_leading{kubernetes_namespace="bad",path="/orders"}', values: 0x40}
      - {series: 'matriarch_job_runs_seconds_count{kubernetes_namespace="good",name="report",outcome="success"}', values: 0+1x40}
      - {series: 'matriarch_job_runs_seconds_count{kubernetes_namespace="good",name="report",outcome="failure"}', values: 0x40}
      - {series: 'matriarch_job_runs_seconds_count{kubernetes_namespace="bad",name="report",outcome="success"}', values: 0x40}
      - {series: 'matriarch_job_runs_seconds_count{kubernetes_namespace="bad",name="report",outcome="failure"}', values: 0+1x40}
    promql_expr_test:
      - expr: *firing
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="MatriarchElectionWithoutLeader",severity="critical",kubernetes_namespace="bad",path="/orders"}', value: 1}
          - {labels: '{alertname="MatriarchJobFailing",severity="warning",kubernetes_namespace="bad",name="report"}', value: 1}

  - name: services that differ only in app_kubernetes_io_instance do not mask each other
    interval: 1m
    input_series:
      - {series: 'matriarch_candidacy_leading{app_kubernetes_io_instance="good",path="/orders"}', values: 1x40}
      - {series: 'matriarch_candidacy_leading{app_kubernetes_io_instance="bad",path="/orders"}', values: 0x40}
      - {series: 'matriarch_job_runs_seconds_count{app_kubernetes_io_instance="good",name="report",outcome="success"}', values: 0+1x40}
      - {series: 'matriarch_job_runs_seconds_count{app_kubernetes_io_instance="good",name="report",outcome="failure"}', values: 0x40}
      - {series: 'matriarch_job_runs_seconds_count{app_kubernetes_io_instance="bad",name="report",outcome="success"}', values: 0x40}
      - {series: 'matriarch_job_runs_seconds_count{app_kubernetes_io_instance="bad",name="report",outcome="failure"}', values: 0+1x40}
    promql_expr_test:
      - expr: *firing
        eval_time: 30m
        exp_samples:
          - labels: '{alertname="MatriarchElectionWithoutLeader",severity="critical",app_kubernetes_io_instance="bad",path="/orders"}'
            value: 1
          - {labels: '{alertname="MatriarchJobFailing",severity="warning",app_kubernetes_io_instance="bad",name="report"}', value: 1}

  - name: services that differ only in ensemble do not mask each other
    interval: 1m
    input_series:
      - {series: 'matriarch_candidacy_leading{ensemble="good",path="/orders"}', values: 1x40}
      - {series: 'matriarch_candidacy_leading{ensemble="bad",path="/orders"}', values: 0x40}
      - {series: 'matriarch_job_runs_seconds_count{ensemble="good",name="report",outcome="success"}', values: 0+1x40}
      - {series: 'matriarch_job_runs_seconds_count{ensemble="good",name="report",outcome="failure"}', values: 0x40}
      - {series: 'matriarch_job_runs_seconds_count{ensemble="bad",name="report",outcome="success"}', values: 0x40}
      - {series: 'matriarch_job_runs_seconds_count{ensemble="bad",name="report",outcome="failure"}', values: 0+1x40}
    promql_expr_test:
      - expr: *firing
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="MatriarchElectionWithoutLeader",severity="critical",ensemble="bad",path="/orders"}', value: 1}
          - {labels: '{alertname="MatriarchJobFailing",severity="warning",ensemble="bad",name="report"}', value: 1}

  - name: a frequent job with its own limit hangs
    interval: 1m
    input_series:
      - {series: 'matriarch_job_runs_seconds_count{job="shop",instance="a",name="report",outcome="success"}', values: 0+1x9 9x50}
      - {series: 'matriarch_job_runs_seconds_count{job="shop",instance="a",name="report",outcome="failure"}', values: 0x60}
      - {series: 'matriarch:job_max_age:seconds{name="report"}', values: 600x60}
    promql_expr_test:
      - {expr: *firing, eval_time: 20m, exp_samples: []}
      - expr: *firing
        eval_time: 35m
        exp_samples:
          - {labels: '{alertname="MatriarchJobOverdue",severity="warning",job="shop",name="report"}', value: 1}

  - name: all instances of a failing job are uninstalled
    interval: 1m
    input_series:
      - {series: 'matriarch_job_runs_seconds_count{job="shop",instance="a",name="report",outcome="success"}', values: 0x29 stale}
      - {series: 'matriarch_job_runs_seconds_count{job="shop",instance="a",name="report",outcome="failure"}', values: 0x4 1x24 stale}
    promql_expr_test:
      - {expr: *firing, eval_time: 4m, exp_samples: []}
      - expr: *firing
        eval_time: 29m
        exp_samples:
          - {labels: '{alertname="MatriarchJobFailing",severity="warning",job="shop",name="report"}', value: 1}
      - expr: *firing
        eval_time: 40m
        exp_samples:
          - {labels: '{alertname="MatriarchJobMissing",severity="warning",job="shop",name="report"}', value: 1}
      - {expr: *firing, eval_time: 91m, exp_samples: []}
