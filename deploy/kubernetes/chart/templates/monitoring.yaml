{{- $operator := .Values.prometheusOperator }}
{{- if $operator.enabled -}}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ .Release.Name }}
  labels: {{ $operator.labels | default dict | toJson }}
spec:
  selector:
    matchLabels: { clusterboot.io/cluster: {{ .Release.Name }} }
  podMetricsEndpoints:
    - { port: management, path: /actuator/prometheus, interval: 15s }
---
{{- /*
Each meter gets the job that the operator derives from the PodMonitor. Otherwise each release would
repeat the alerts of all others, and their meters would hide that its own are missing.
*/}}
{{- $job := printf "job=\"%s/%s\"" .Release.Namespace .Release.Name }}
{{- $rules := regexReplaceAll `(clusterboot_\w+)\{` (.Files.Get "alerts.yaml") (printf "${1}{%s, " $job) }}
{{- $rules = regexReplaceAll `(clusterboot_\w+)([^\w{])` $rules (printf "${1}{%s}${2}" $job) }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ .Release.Name }}
  labels: {{ $operator.labels | default dict | toJson }}
spec: {{- fromYaml $rules | toYaml | nindent 2 }}
{{- else if $operator.labels }}
{{- fail "prometheusOperator.labels have no effect, because prometheusOperator.enabled is false" }}
{{- end }}
