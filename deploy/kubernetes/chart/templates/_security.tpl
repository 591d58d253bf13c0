{{/*
Not empty if the pods use certificates of cert-manager. Fails if the values contradict each other.
"secret" may be absent, because "helm upgrade --reuse-values" keeps the defaults of the former chart.
*/}}
{{- define "cluster-boot.usesCertificates" -}}
{{- $secret := .Values.secret | default dict }}
{{- if and $secret.name (not .Values.tls) }}
{{- fail "secret.name switches TLS on, but tls is false. Remove one of the two" }}
{{- end }}
{{- if and (not $secret.name) (or $secret.acceptedKeys (ne ($secret.key | default "secret") "secret")) }}
{{- fail "secret.key and secret.acceptedKeys need secret.name, the name of a Secret" }}
{{- end }}
{{- if and .Values.tls (not $secret.name) }}true{{ end }}
{{- end }}
