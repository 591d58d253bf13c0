# Copied from deploy/monitoring/alerts.yaml by deploy/kubernetes/render.
# Prometheus rules for a scrape interval of up to 30 s.
# The labels "namespace" and "name" identify a cluster. If they do not tell your clusters apart, add your own labels to the rules.
# A meter that lacks the label "name" gets it through a join with clusterboot_node.
# topk leaves one series for each member, as that join requires.
groups:
  - name: clusterboot
    rules:
      # Without meters, all other alerts are silent.
      - alert: ClusterMetersMissing
        expr: >
          (count by (namespace, name) (last_over_time(clusterboot_node[60m])) unless count by (namespace, name) (clusterboot_node))
            or on () absent(clusterboot_node)
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Prometheus has no meters of {{ or $labels.name $labels.job \"any cluster\" }}, so no other alert fires for it"
          runbook: docs/reference/troubleshooting.md#clustermetersmissing

      - alert: ClusterWithoutLeader
        expr: count by (namespace, name) (clusterboot_node) unless count by (namespace, name) (clusterboot_node{leader!="none"})
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Cluster {{ $labels.name }} has no leader, so no job runs and no lock is granted"
          runbook: docs/reference/troubleshooting.md#clusterwithoutleader

      - alert: ClusterKeysWait
        expr: count by (namespace, name) (clusterboot_node and on (namespace, instance) clusterboot_keys_waiting == 1)
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Jobs and locks wait in {{ $labels.name }}. Start the missing seed nodes. Use take-over only if you know that they are not running"
          runbook: docs/reference/troubleshooting.md#clusterkeyswait

      - alert: ClusterSplit
        expr: count by (namespace, name) (count by (namespace, name, cluster_id, leader) (clusterboot_node{cluster_id!="none"})) > 1
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "The members of {{ $labels.name }} are split into {{ $value }} clusters or groups"
          runbook: docs/reference/troubleshooting.md#clustersplit

      # Slow work can be healthy, so it raises ClusterWorkSlow instead of this critical alert.
      - alert: ClusterNodeDegraded
        expr: >
          (clusterboot_problems{type!="slow-work"} > 0)
            * on (namespace, job, instance) group_left (name) topk by (namespace, job, instance) (1, clusterboot_node)
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} of {{ $labels.name }} has the problem {{ $labels.type }}. clusterctl status explains it"
          runbook: docs/reference/troubleshooting.md#clusternodedegraded

      - alert: ClusterWorkSlow
        expr: count by (namespace, name, instance) (clusterboot_node and on (namespace, instance) clusterboot_problems{type="slow-work"} > 0)
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "A job, a lock holder, an entity call or a listener on {{ $labels.instance }} of {{ $labels.name }} takes unusually long"
          runbook: docs/reference/troubleshooting.md#clusterworkslow

      - alert: ClusterNodeOutside
        expr: count by (namespace, name, instance) (clusterboot_node{status!~"UP|WEAKLY_UP"})
        for: 3m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is running, but is not a member of {{ $labels.name }}"
          runbook: docs/reference/troubleshooting.md#clusternodeoutside

      - alert: ClusterMembersUnreachable
        expr: >
          max by (namespace, job, name) (increase(clusterboot_events_total{type="MemberUnreachableEvent"}[30m])
            * on (namespace, job, instance) group_left (name) topk by (namespace, job, instance) (1, clusterboot_node)) > 2.5
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "Members of {{ $labels.name }} become unreachable repeatedly"
          runbook: docs/reference/troubleshooting.md#clustermembersunreachable

      - alert: ClusterMembersUncallable
        expr: count by (namespace, name, instance) (clusterboot_node and on (namespace, instance) clusterboot_uncallable > 0)
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} cannot connect to some running members of {{ $labels.name }}, so its messages to them fail"
          runbook: docs/reference/troubleshooting.md#clustermembersuncallable

      - alert: ClusterJoinsRejected
        expr: >
          sum by (namespace, job, name, reason) (increase(clusterboot_joins_rejected_total[2m])
            * on (namespace, job, instance) group_left (name) topk by (namespace, job, instance) (1, clusterboot_node)) > 0
        for: 3m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.name }} keeps rejecting a node that asks to join, with the reason {{ $labels.reason }}"
          runbook: docs/reference/troubleshooting.md#clusterjoinsrejected

      - alert: ClusterNodeStalls
        expr: rate(clusterboot_eventloop_lag_seconds_sum[10m]) > 0.1
        for: 3m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is paused or overloaded for more than a tenth of the time"
          runbook: docs/reference/troubleshooting.md#clusternodestalls

      - alert: ClusterCertificateExpires
        expr: clusterboot_certificate_expiry_seconds < 7 * 86400
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          runbook: docs/reference/troubleshooting.md#clustercertificateexpires

      # A member outside the primary group is always behind. Other alerts report such a member, so this rule ignores it.
      - alert: ClusterTopicBehind
        expr: >
          (clusterboot_topic_behind_seconds > 30 and on (namespace, instance) clusterboot_primary == 1)
            * on (namespace, job, instance) group_left (name) topk by (namespace, job, instance) (1, clusterboot_node)
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "The listeners on {{ $labels.instance }} of {{ $labels.name }} are {{ $value | humanizeDuration }} behind on the topic {{ $labels.topic }}"
          runbook: docs/reference/troubleshooting.md#clustertopicbehind

      # "for" is more than twice the range of increase(), so two bursts of rejections,
      # as after a crash and the following restart, cause no alert.
      - alert: ClusterEntityCallsRejected
        expr: >
          sum by (namespace, job, name, type) (increase(clusterboot_entity_rejections_total[2m])
            * on (namespace, job, instance) group_left (name) topk by (namespace, job, instance) (1, clusterboot_node)) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.name }} keeps rejecting calls to entities of the type {{ $labels.type }}"
          runbook: docs/reference/troubleshooting.md#clusterentitycallsrejected

      # An entity that moves counts as failing again only after its second failure on the new member.
      # max_over_time bridges that gap.
      - alert: ClusterEntityFailing
        expr: >
          sum by (namespace, job, name, type) (max_over_time(clusterboot_entity_failing[1m])
            * on (namespace, job, instance) group_left (name) topk by (namespace, job, instance) (1, clusterboot_node)) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Entities of the type {{ $labels.type }} in {{ $labels.name }} keep failing. clusterctl entities names them"
          runbook: docs/reference/troubleshooting.md#clusterentityfailing

  # Each member reports every job. "max" combines these reports into one alert, which survives a crash of the job's owner.
  # A member that has been outside the primary group for a minute is ignored, because its view of the jobs is outdated.
  - name: clusterboot-jobs
    rules:
      - alert: ClusterJobFailed
        expr: >
          max by (namespace, name, job_name) (clusterboot_job_problems{problem=~"failed|interrupted"}
            and on (namespace, instance) max_over_time(clusterboot_primary[1m]) == 1) > 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "The last run of the job {{ $labels.job_name }} in {{ $labels.name }} has failed or was interrupted"
          runbook: docs/reference/troubleshooting.md#clusterjobfailed

      - alert: ClusterJobOverdue
        expr: >
          max by (namespace, name, job_name) (clusterboot_job_problems{problem="overdue"}
            and on (namespace, instance) max_over_time(clusterboot_primary[1m]) == 1) > 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "A run of the job {{ $labels.job_name }} in {{ $labels.name }} is due, but has not started"
          runbook: docs/reference/troubleshooting.md#clusterjoboverdue

      - alert: ClusterJobWithoutMember
        expr: >
          max by (namespace, name, job_name) (clusterboot_job_problems{problem="no-member"}
            and on (namespace, instance) max_over_time(clusterboot_primary[1m]) == 1) > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "No member of {{ $labels.name }} can run the job {{ $labels.job_name }}"
          runbook: docs/reference/troubleshooting.md#clusterjobwithoutmember
