# For "promtool test rules", with the rules of the release shop in the namespace prod.
rule_files: [ rules.json ]
evaluation_interval: 1m
tests:
  - name: the release has an alert for its own missing leader only
    interval: 1m
    input_series:
      - series: clusterboot_node{job="prod/shop", namespace="prod", instance="a", name="shop", status="UP", cluster_id="1", leader="none"}
        values: 1x6
      - series: clusterboot_node{job="prod/billing", namespace="prod", instance="b", name="billing", status="UP", cluster_id="2", leader="none"}
        values: 1x6
    promql_expr_test:
      - expr: count by (alertname, name) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples: [ { labels: '{alertname="ClusterWithoutLeader", name="shop"}', value: 1 } ]

  - name: the meters of another release do not hide that those of this one are missing
    interval: 1m
    input_series:
      - series: clusterboot_node{job="prod/billing", namespace="prod", instance="b", name="billing", status="UP", cluster_id="2", leader="b"}
        values: 1x6
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples: [ { labels: '{alertname="ClusterMetersMissing", job="prod/shop"}', value: 1 } ]
