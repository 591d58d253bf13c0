{{/* The pods of the application or the lighthouses, and their disruption budget. */}}
{{- define "cluster-boot.workload" -}}
{{- $cluster := .Release.Name }}
{{- $name := ternary (print $cluster "-lighthouse") $cluster .lighthouse }}
{{- $stateful := or .lighthouse (eq .Values.topology "statefulset") }}
{{- $certificates := include "cluster-boot.usesCertificates" . }}
{{- $lease := eq .Values.topology "deployment" -}}
apiVersion: apps/v1
kind: {{ ternary "StatefulSet" "Deployment" $stateful }}
metadata:
  name: {{ $name }}
spec:
  replicas: {{ ternary 3 .Values.replicas .lighthouse }}
  minReadySeconds: 10
  {{- if $stateful }}
  serviceName: {{ $cluster }}-nodes
  podManagementPolicy: Parallel
  {{- else }}
  {{- $update := deepCopy .Values.rollingUpdate }}
  {{- if not (hasKey $update "maxUnavailable") }}
  {{- /* Without a surge, no successor can start first. */}}
  {{- $surges := not (has (toString $update.maxSurge) (list "0" "0%")) }}
  {{- $_ := set $update "maxUnavailable" (ternary 0 1 (and $surges (eq (int .Values.replicas) 1))) }}
  {{- end }}
  strategy:
    rollingUpdate: {{- toYaml $update | nindent 6 }}
  {{- end }}
  selector:
    matchLabels: { app: {{ $name }} }
  template:
    metadata:
      labels: { app: {{ $name }}, clusterboot.io/cluster: {{ $cluster }} }
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "8081"
        prometheus.io/path: /actuator/prometheus
        # Without TLS, Linkerd would pass the streams of all members through one connection.
        config.linkerd.io/opaque-ports: "7946"
    spec:
      serviceAccountName: {{ $cluster }}
      automountServiceAccountToken: {{ $lease }}
      # Kubernetes would set SERVER_PORT for a Service named "server".
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      securityContext: { runAsNonRoot: true, runAsUser: 10001, seccompProfile: { type: RuntimeDefault } }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app: {{ $name }} }
      containers:
        - name: node
          image: {{ ternary .Values.lighthouseImage .Values.image .lighthouse }}
          env: {{- include "cluster-boot.env" (merge (dict "name" $name "stateful" $stateful) .) | nindent 12 }}
          ports:
            {{- if not .lighthouse }}
            - { name: http, containerPort: 8080 }
            {{- with .Values.grpcPort }}
            - { name: grpc, containerPort: {{ . }} }
            {{- end }}
            {{- end }}
            - { name: management, containerPort: 8081 }
            - { name: cluster, containerPort: 7946 }
          startupProbe:
            httpGet: { path: /actuator/health/liveness, port: management }
            periodSeconds: 2
            failureThreshold: 90
          livenessProbe:
            httpGet: { path: /actuator/health/liveness, port: management }
            timeoutSeconds: 5
            {{- $factor := include "cluster-boot.timeoutFactor" . | int }}
            {{- if gt $factor 1 }}
            {{- /* Each step of the factor lets the cluster wait 8 s longer for a paused pod, and adds a probe of 10 s to the default of 3. */}}
            failureThreshold: {{ add 2 $factor }}
            {{- end }}
          readinessProbe:
            httpGet: { path: /actuator/health/readiness, port: management }
            periodSeconds: 1
            timeoutSeconds: 3
            failureThreshold: 1
          {{- if and .Values.preStopSeconds (not .lighthouse) }}
          lifecycle:
            preStop: { sleep: { seconds: {{ .Values.preStopSeconds }} } }
          {{- end }}
          {{- if .lighthouse }}
          resources:
            requests: { cpu: 50m, memory: 256Mi }
            limits: { memory: 384Mi }
          {{- else }}
          resources: {{- toYaml .Values.resources | nindent 12 }}
          {{- end }}
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ ALL ] } }
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            {{- if $certificates }}
            - { name: tls, mountPath: /var/run/secrets/cluster, readOnly: true }
            {{- end }}
      volumes:
        - { name: tmp, emptyDir: {} }
        {{- if $certificates }}
        - { name: tls, secret: { secretName: {{ $cluster }}-nodes } }
        {{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: { app: {{ $name }} }
{{- end }}
