{{/* The value of the chart that a variable stands for, in each spelling that Spring binds. Empty for other variables. */}}
{{- define "cluster-boot.factorKey" -}}
{{- $keys := dict "clusterboottimeoutfactor" "timeoutFactor" "clusterbootformertimeoutfactor" "formerTimeoutFactor" }}
{{- get $keys (regexReplaceAll "[-._]" (lower .name) "") }}
{{- end }}

{{/* The timeout factor of a workload, or 0 if the values do not state it as a number. Fails if they set a factor twice. */}}
{{- define "cluster-boot.timeoutFactor" -}}
{{- $factor := .Values.timeoutFactor }}
{{- range .Values.env }}
  {{- $key := include "cluster-boot.factorKey" . }}
  {{- if get $.Values $key }}{{ fail (printf "%s and %s in env set the same property. Remove one of the two" $key .name) }}{{ end }}
  {{- if and (eq $key "timeoutFactor") (not $.lighthouse) }}{{ $factor = .value }}{{ end }}
{{- end }}
{{- int $factor }}
{{- end }}
