# For "promtool test rules". A value of a series lasts for the interval of its test.
rule_files: [ ../../../../../deploy/monitoring/alerts.yaml ]
evaluation_interval: 30s
tests:
  - name: two of three clusters in one job and namespace have problems, and each has its own alerts
    interval: 1m
    input_series:
      # While the leader changes, a node can have two series.
      - series: clusterboot_node{job="pods", namespace="prod", instance="a", name="shop", status="UP", cluster_id="1", leader="a"}
        values: 1x9
      - series: clusterboot_node{job="pods", namespace="prod", instance="a", name="shop", status="UP", cluster_id="1", leader="z"}
        values: _x8 1
      - series: clusterboot_node{job="pods", namespace="prod", instance="b", name="billing", status="UP", cluster_id="2", leader="b"}
        values: 1x9
      - series: clusterboot_node{job="pods", namespace="prod", instance="c", name="stock", status="UP", cluster_id="3", leader="c"}
        values: 1x9
      - series: clusterboot_events_total{job="pods", namespace="prod", instance="a", type="MemberUnreachableEvent"}
        values: 0+1x9
      - series: clusterboot_events_total{job="pods", namespace="prod", instance="b", type="MemberUnreachableEvent"}
        values: 0+1x9
      - series: clusterboot_events_total{job="pods", namespace="prod", instance="c", type="MemberUnreachableEvent"}
        values: 0x9
      - series: clusterboot_joins_rejected_total{job="pods", namespace="prod", instance="a", reason="tls"}
        values: 0+1x9
      - series: clusterboot_joins_rejected_total{job="pods", namespace="prod", instance="b", reason="tls"}
        values: 0+1x9
      - series: clusterboot_joins_rejected_total{job="pods", namespace="prod", instance="c", reason="tls"}
        values: 0x9
    promql_expr_test:
      - expr: count by (alertname, job, name) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples:
          - { labels: '{alertname="ClusterMembersUnreachable", job="pods", name="shop"}', value: 1 }
          - { labels: '{alertname="ClusterMembersUnreachable", job="pods", name="billing"}', value: 1 }
          - { labels: '{alertname="ClusterJoinsRejected", job="pods", name="shop"}', value: 1 }
          - { labels: '{alertname="ClusterJoinsRejected", job="pods", name="billing"}', value: 1 }

  - name: a topic that stays behind has an alert, unless its node is outside the primary group
    interval: 1m
    input_series:
      - series: clusterboot_node{job="pods", namespace="prod", instance="a", name="shop", status="UP", cluster_id="1", leader="a"}
        values: 1x9
      - series: clusterboot_node{job="pods", namespace="prod", instance="b", name="billing", status="UP", cluster_id="2", leader="none"}
        values: 1x9
      - series: clusterboot_primary{job="pods", namespace="prod", instance="a"}
        values: 1x9
      - series: clusterboot_primary{job="pods", namespace="prod", instance="b"}
        values: 0x9
      - series: clusterboot_topic_behind_seconds{job="pods", namespace="prod", instance="a", topic="blocked"}
        values: 0+60x9
      - series: clusterboot_topic_behind_seconds{job="pods", namespace="prod", instance="a", topic="healthy"}
        values: 1x4 45 1x3
      - series: clusterboot_topic_behind_seconds{job="pods", namespace="prod", instance="b", topic="cut-off"}
        values: 0+60x9
    promql_expr_test:
      - expr: count by (name, instance, topic) (max_over_time(ALERTS{alertname="ClusterTopicBehind", alertstate="firing"}[9m]))
        eval_time: 9m
        exp_samples: [ { labels: '{name="shop", instance="a", topic="blocked"}', value: 1 } ]

  - name: a type of entities has one alert if its hosts keep rejecting calls, and none for a burst
    interval: 1m
    input_series:
      - series: clusterboot_node{job="pods", namespace="prod", instance="a", name="shop", status="UP", cluster_id="1", leader="a"}
        values: 1x9
      - series: clusterboot_node{job="pods", namespace="prod", instance="b", name="shop", status="UP", cluster_id="1", leader="a"}
        values: 1x9
      - series: clusterboot_entity_rejections_total{job="pods", namespace="prod", instance="a", type="Hot"}
        values: 0+5x9
      - series: clusterboot_entity_rejections_total{job="pods", namespace="prod", instance="b", type="Hot"}
        values: 0+5x9
      - series: clusterboot_entity_rejections_total{job="pods", namespace="prod", instance="a", type="Burst"}
        values: 0x2 900x6
    promql_expr_test:
      - expr: count by (name, type) (max_over_time(ALERTS{alertname="ClusterEntityCallsRejected", alertstate="firing"}[9m]))
        eval_time: 9m
        exp_samples: [ { labels: '{name="shop", type="Hot"}', value: 1 } ]

  - name: an id that keeps failing has one alert although it moves, and one that recovers has none
    interval: 30s
    input_series:
      - series: clusterboot_node{job="pods", namespace="prod", instance="a", name="shop", status="UP", cluster_id="1", leader="a"}
        values: 1x18
      - series: clusterboot_node{job="pods", namespace="prod", instance="b", name="shop", status="UP", cluster_id="1", leader="a"}
        values: 1x18
      - series: clusterboot_entity_failing{job="pods", namespace="prod", instance="a", type="Moved"}
        values: 1x7 0x10
      - series: clusterboot_entity_failing{job="pods", namespace="prod", instance="b", type="Moved"}
        values: 0x8 1x9
      - series: clusterboot_entity_failing{job="pods", namespace="prod", instance="a", type="Recovered"}
        values: 9x5 0x12
    promql_expr_test:
      - expr: count by (name, type) (max_over_time(ALERTS{alertname="ClusterEntityFailing", alertstate="firing"}[9m]))
        eval_time: 9m
        exp_samples: [ { labels: '{name="shop", type="Moved"}', value: 1 } ]

  - name: two rejected calls 90 s apart cause no alert
    interval: 15s
    input_series:
      - series: clusterboot_node{job="pods", namespace="prod", instance="a", name="shop", status="UP", cluster_id="1", leader="a"}
        values: 1x36
      - series: clusterboot_entity_rejections_total{job="pods", namespace="prod", instance="a", type="Rare"}
        values: 0x7 1x5 2x22
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="ClusterEntityCallsRejected", alertstate="firing"}[9m])
        eval_time: 9m
        exp_samples: []

  - name: a cluster whose meters have ended has an alert, and one that has replaced its nodes has none
    interval: 1m
    input_series:
      - series: clusterboot_node{job="pods", namespace="prod", instance="a", name="shop", status="UP", cluster_id="1", leader="a"}
        values: 1x1 stale
      - series: clusterboot_node{job="pods", namespace="prod", instance="b", name="billing", status="UP", cluster_id="2", leader="b"}
        values: 1x1 stale
      - series: clusterboot_node{job="pods", namespace="prod", instance="c", name="billing", status="UP", cluster_id="3", leader="c"}
        values: _x4 1x5
    promql_expr_test:
      - expr: count by (alertname, name) (max_over_time(ALERTS{alertstate="firing"}[9m]))
        eval_time: 9m
        exp_samples: [ { labels: '{alertname="ClusterMetersMissing", name="shop"}', value: 1 } ]

  - name: a Prometheus that has never had a meter has an alert
    alert_rule_test:
      - alertname: ClusterMetersMissing
        eval_time: 6m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: Prometheus has no meters of any cluster, so no other alert fires for it
              runbook: docs/reference/troubleshooting.md#clustermetersmissing
