{{/* Not empty if the pods use certificates of cert-manager. Fails if the values contradict each other. */}}
{{- define "cluster-boot.usesCertificates" -}}
{{- $secret := .Values.secret }}
{{- if and $secret.name (not .Values.tls) }}
{{- fail "secret.name switches TLS on, but tls is false. Remove one of the two" }}
{{- end }}
{{- if and (not $secret.name) (or $secret.acceptedKeys (ne $secret.key "secret")) }}
{{- fail "secret.key and secret.acceptedKeys need secret.name, the name of a Secret" }}
{{- end }}
{{- if and .Values.tls (not $secret.name) }}true{{ end }}
{{- end }}
