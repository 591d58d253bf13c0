# For "promtool test rules". A value of a series lasts one minute.
rule_files: [ ../../../../../deploy/monitoring/alerts.yaml ]
evaluation_interval: 30s
tests:
  - name: a job has one alert, which outlasts a crash of its owner
    interval: 1m
    input_series:
      - series: clusterboot_job_problems{name="shop", job_name="bill", problem="failed", instance="owner"}
        values: 1x4 stale
      - series: clusterboot_primary{instance="owner"}
        values: 1x4 stale
      - series: clusterboot_job_problems{name="shop", job_name="bill", problem="failed", instance="other"}
        values: 1x9 0
      - series: clusterboot_job_problems{name="shop", job_name="report", problem="failed", instance="other"}
        values: 0x10
      - series: clusterboot_primary{instance="other"}
        values: 1x10
    promql_expr_test:
      - expr: min_over_time((count(ALERTS{alertname!="ClusterMetersMissing", alertstate="firing"}) or vector(0))[7m:30s])
        eval_time: 9m30s
        exp_samples: [ { labels: "{}", value: 1 } ]
      - expr: max_over_time(count(ALERTS{alertname!="ClusterMetersMissing"})[10m:30s])
        eval_time: 10m
        exp_samples: [ { labels: "{}", value: 1 } ]
      - expr: ALERTS{alertname!="ClusterMetersMissing"}
        eval_time: 10m
        exp_samples: []

  - name: a node that has left keeps its last view, which raises no alert
    interval: 1m
    input_series:
      - series: clusterboot_job_problems{name="shop", job_name="bill", problem="interrupted", instance="drained"}
        values: 0 1x9
      - series: clusterboot_job_problems{name="shop", job_name="bill", problem="overdue", instance="drained"}
        values: 0 1x9
      - series: clusterboot_job_problems{name="shop", job_name="bill", problem="no-member", instance="drained"}
        values: 0 1x9
      - series: clusterboot_primary{instance="drained"}
        values: 1 0x9
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname!="ClusterMetersMissing", alertstate="firing"}[10m])
        eval_time: 10m
        exp_samples: []

  - name: each problem raises its alert
    interval: 1m
    input_series:
      - series: clusterboot_job_problems{name="shop", job_name="a", problem="interrupted", instance="node"}
        values: 1x5
      - series: clusterboot_job_problems{name="shop", job_name="b", problem="overdue", instance="node"}
        values: 1x5
      - series: clusterboot_job_problems{name="shop", job_name="c", problem="no-member", instance="node"}
        values: 1x5
      - series: clusterboot_primary{instance="node"}
        values: 1x5
    promql_expr_test:
      - expr: count by (alertname, job_name) (ALERTS{alertname!="ClusterMetersMissing", alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - { labels: '{alertname="ClusterJobFailed", job_name="a"}', value: 1 }
          - { labels: '{alertname="ClusterJobOverdue", job_name="b"}', value: 1 }
          - { labels: '{alertname="ClusterJobWithoutMember", job_name="c"}', value: 1 }

  - name: keys that wait raise one alert for their cluster, until they are granted
    interval: 1m
    input_series:
      - series: clusterboot_node{name="shop", instance="a", status="UP", cluster_id="1", leader="a"}
        values: 1x9
      - series: clusterboot_node{name="shop", instance="b", status="UP", cluster_id="1", leader="a"}
        values: 1x9
      - series: clusterboot_keys_waiting{instance="a"}
        values: 0 1x4 0x3
      - series: clusterboot_keys_waiting{instance="b"}
        values: 0 1x4 0x3
    promql_expr_test:
      - expr: count by (alertname, name) (ALERTS{alertname!="ClusterMetersMissing", alertstate="firing"})
        eval_time: 3m
        exp_samples: [ { labels: '{alertname="ClusterKeysWait", name="shop"}', value: 1 } ]
      - expr: ALERTS{alertname!="ClusterMetersMissing"}
        eval_time: 8m
        exp_samples: []

  - name: a problem has an alert after a minute, and slow work a later one
    interval: 1m
    input_series:
      - series: clusterboot_node{name="shop", instance="a", status="UP", cluster_id="1", leader="a"}
        values: 1x9
      - series: clusterboot_problems{instance="a", type="split"}
        values: 0 1 1 1 0x5
      - series: clusterboot_problems{instance="a", type="slow-work"}
        values: 2x7 0 0
    promql_expr_test:
      - expr: count by (alertname, name, type) (ALERTS{alertname!="ClusterMetersMissing", alertstate="firing"})
        eval_time: 3m
        exp_samples: [ { labels: '{alertname="ClusterNodeDegraded", name="shop", type="split"}', value: 1 } ]
      - expr: count by (alertname, name) (ALERTS{alertname!="ClusterMetersMissing", alertstate="firing"})
        eval_time: 6m
        exp_samples: [ { labels: '{alertname="ClusterWorkSlow", name="shop"}', value: 1 } ]
      - expr: ALERTS{alertname!="ClusterMetersMissing"}
        eval_time: 9m
        exp_samples: []

  - name: a node that cannot connect to a member for a minute has an alert
    interval: 1m
    input_series:
      - series: clusterboot_node{name="shop", instance="caller", status="UP", cluster_id="1", leader="other"}
        values: 1x6
      - series: clusterboot_node{name="shop", instance="other", status="UP", cluster_id="1", leader="other"}
        values: 1x6
      - series: clusterboot_uncallable{instance="caller"}
        values: 0 1 1 1 0 0 0
      - series: clusterboot_uncallable{instance="other"}
        values: 0x6
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertname!="ClusterMetersMissing", alertstate="firing"})
        eval_time: 3m
        exp_samples: [ { labels: '{alertname="ClusterMembersUncallable", instance="caller"}', value: 1 } ]
      - expr: ALERTS{alertname!="ClusterMetersMissing"}
        eval_time: 5m
        exp_samples: []
