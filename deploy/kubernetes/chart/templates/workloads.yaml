{{ include "cluster-boot.workload" (dict "Values" .Values "Release" .Release "lighthouse" false) }}
{{- if eq .Values.topology "lighthouses" }}
---
{{ include "cluster-boot.workload" (dict "Values" .Values "Release" .Release "lighthouse" true) }}
{{- end }}
