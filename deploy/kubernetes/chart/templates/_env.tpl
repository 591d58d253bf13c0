{{/* The variables of a container: those of the chart, then those of "env". The last one of a name wins. */}}
{{- define "cluster-boot.env" -}}
{{- $added := .Values.env | default list }}
{{- if .lighthouse }}{{ $added = list }}{{ end }}
{{- $all := concat (include "cluster-boot.ownEnv" . | fromYamlArray) $added }}
{{- $unique := include "cluster-boot.withoutDuplicates" (deepCopy $all) }}
{{- if eq $unique (toYaml $all) }}{{ $unique }}
{{- else if include "cluster-boot.keepsDuplicates" . }}{{ toYaml $all }}
{{- else }}{{ $unique }}
{{- end }}
{{- end }}

{{/*
Not empty if the workload may be installed with duplicates. A client-side patch that removes one of two variables with
the same name deletes both. Tools that only render the chart cannot look the workload up, so they keep them, as Helm 3 does.
Only they get nothing for a list, where a server answers even without items.
*/}}
{{- define "cluster-boot.keepsDuplicates" -}}
{{- if hasPrefix "v3." .Capabilities.HelmVersion.Version }}true
{{- else }}
  {{- $kind := ternary "StatefulSet" "Deployment" .stateful }}
  {{- $installed := lookup "apps/v1" $kind .Release.Namespace .name }}
  {{- if not (or $installed (lookup "apps/v1" $kind .Release.Namespace "")) }}true{{ end }}
  {{- range dig "spec" "template" "spec" "containers" list $installed }}
    {{- $names := list }}
    {{- range .env }}{{ $names = append $names .name }}{{ end }}
    {{- if ne (len $names) (len (uniq $names)) }}true{{ end }}
  {{- end }}
{{- end }}
{{- end }}

{{/*
The server-side apply of Helm 4 refuses duplicates. A replaced variable stays under another name if others refer to it.
*/}}
{{- define "cluster-boot.withoutDuplicates" -}}
{{- $all := . }}
{{- $kept := list }}
{{- range $i, $variable := $all }}
  {{- $reference := printf "$(%s)" .name }}
  {{- $replaced := false }}
  {{- $readers := list }}
  {{- range rest (slice $all $i) }}
    {{- if and (not $replaced) (contains $reference (toString .value)) }}{{ $readers = append $readers . }}{{ end }}
    {{- $replaced = or $replaced (eq .name $variable.name) }}
  {{- end }}
  {{- if not $replaced }}
    {{- $kept = append $kept . }}
  {{- else if $readers }}
    {{- $alias := printf "REPLACED_%d_%s" $i .name }}
    {{- range $readers }}{{ $_ := set . "value" (replace $reference (printf "$(%s)" $alias) .value) }}{{ end }}
    {{- $kept = append $kept (set . "name" $alias) }}
  {{- end }}
{{- end }}
{{- toYaml $kept }}
{{- end }}

{{/* The variables that the chart sets. */}}
{{- define "cluster-boot.ownEnv" -}}
{{- $cluster := .Release.Name }}
{{- $secret := .Values.secret }}
{{- $certificates := include "cluster-boot.usesCertificates" . }}
{{- $lease := eq .Values.topology "deployment" }}
{{- $seed := ternary (print $cluster "-lighthouse") $cluster (eq .Values.topology "lighthouses") -}}
- { name: CLUSTERBOOT_NAME, value: {{ $cluster }} }
{{- if .stateful }}
- { name: POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
- { name: CLUSTERBOOT_HOST, value: "$(POD_NAME).{{ $cluster }}-nodes" }
{{- else }}
- { name: CLUSTERBOOT_HOST, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
{{- end }}
- { name: CLUSTERBOOT_BIND_HOST, value: 0.0.0.0 }
{{- if $lease }}
- { name: CLUSTERBOOT_SEED_NODES, value: "" }
- { name: CLUSTERBOOT_QUORUM_MODE, value: witness }
- { name: CLUSTERBOOT_KUBERNETES_LEASE, value: "true" }
{{- else }}
- name: CLUSTERBOOT_SEED_NODES
  value: {{ range $i := until 3 }}{{ if $i }},{{ end }}{{ $seed }}-{{ $i }}.{{ $cluster }}-nodes:7946{{ end }}
{{- end }}
{{- if and $lease (eq .Values.contactPoints "api") }}
- { name: CLUSTERBOOT_CONTACTPOINTS_LABELSELECTOR, value: clusterboot.io/cluster={{ $cluster }} }
{{- else if $lease }}
- { name: CLUSTERBOOT_CONTACTPOINTS_DNSNAME, value: {{ $cluster }}-nodes }
{{- end }}
{{- if $secret.name }}
- name: CLUSTERBOOT_SECURITY_SECRET
  valueFrom: { secretKeyRef: { name: {{ quote $secret.name }}, key: {{ quote $secret.key }} } }
{{- range $i, $key := $secret.acceptedKeys }}
- name: CLUSTERBOOT_SECURITY_ACCEPTEDSECRETS_{{ $i }}
  valueFrom: { secretKeyRef: { name: {{ quote $secret.name }}, key: {{ quote $key }} } }
{{- end }}
{{- else if $certificates }}
- { name: CLUSTERBOOT_SSL_BUNDLE, value: cluster }
- { name: CLUSTERBOOT_SSL_PEER_NAME, value: {{ $cluster }}-nodes }
- { name: SPRING_SSL_BUNDLE_PEM_CLUSTER_RELOADONUPDATE, value: "true" }
- { name: SPRING_SSL_BUNDLE_PEM_CLUSTER_KEYSTORE_CERTIFICATE, value: "file:/var/run/secrets/cluster/tls.crt" }
- { name: SPRING_SSL_BUNDLE_PEM_CLUSTER_KEYSTORE_PRIVATEKEY, value: "file:/var/run/secrets/cluster/tls.key" }
- { name: SPRING_SSL_BUNDLE_PEM_CLUSTER_TRUSTSTORE_CERTIFICATE, value: "file:/var/run/secrets/cluster/ca.crt" }
{{- else }}
- { name: CLUSTERBOOT_SECURITY_INSECURE, value: "true" }
{{- end }}
{{- with .Values.timeoutFactor }}
- { name: CLUSTERBOOT_TIMEOUTFACTOR, value: {{ quote . }} }
{{- end }}
{{- with .Values.formerTimeoutFactor }}
- { name: CLUSTERBOOT_FORMERTIMEOUTFACTOR, value: {{ quote . }} }
{{- end }}
{{- if .lighthouse }}
- { name: SERVER_PORT, value: "8081" }
- { name: CLUSTERCTL_NODE, value: "http://localhost:8081" }
{{- else }}
# The probes use another port, so the first request would otherwise initialize Spring MVC.
- { name: SPRING_MVC_SERVLET_LOADONSTARTUP, value: "1" }
- { name: MANAGEMENT_SERVER_PORT, value: "8081" }
- { name: MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE, value: "health,cluster,prometheus" }
- { name: MANAGEMENT_ENDPOINT_HEALTH_GROUP_READINESS_INCLUDE, value: "readinessState,cluster" }
{{- end }}
{{- end }}
