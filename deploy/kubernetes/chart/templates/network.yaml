{{- $policy := .Values.networkPolicy -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
spec:
  selector: { app: {{ .Release.Name }} }
  ports:
    - { name: http, port: 80, targetPort: http }
    {{- with .Values.grpcPort }}
    - { name: grpc, port: {{ . }}, appProtocol: grpc }
    {{- end }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-nodes
  annotations: { config.linkerd.io/opaque-ports: "7946" }
spec:
  clusterIP: None
  # A pod becomes ready only after it has joined.
  publishNotReadyAddresses: true
  selector: { clusterboot.io/cluster: {{ .Release.Name }} }
  ports:
    - { name: cluster, port: 7946, appProtocol: tcp }
    {{- with .Values.grpcPort }}
    # Members call the addresses of pods, which a sidecar routes only for the ports of a headless Service.
    - { name: grpc, port: {{ . }}, appProtocol: tcp }
    {{- end }}
{{- if $policy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}
spec:
  podSelector:
    matchLabels: { clusterboot.io/cluster: {{ .Release.Name }} }
  policyTypes: [ Ingress ]
  ingress:
    - ports: [ { port: 8080 } ]
    {{- with .Values.grpcPort }}
    - ports: [ { port: {{ . }} } ]
    {{- end }}
    # Linkerd carries the traffic of an opaque port to its proxy on 4143.
    - ports: [ { port: 7946 }, { port: 4143 } ]
      from:
        - podSelector:
            matchLabels: { clusterboot.io/cluster: {{ .Release.Name }} }
    # A sidecar of Istio redirects scraping to 15020.
    - ports: [ { port: 8081 }, { port: 15020 } ]
      from:
        - namespaceSelector:
            matchLabels: { kubernetes.io/metadata.name: {{ .Values.monitoringNamespace }} }
    {{- if $policy.istioAmbient }}
    # The tunnel, which carries the traffic of the mesh for all ports
    - ports: [ { port: 15008 } ]
    # The probes of the kubelet, whose source address Istio replaces
    - ports: [ { port: 8081 } ]
      from:
        - ipBlock: { cidr: 169.254.7.127/32 }
        - ipBlock: { cidr: "fd16:9254:7127:1337:ffff:ffff:ffff:ffff/128" }
    {{- end }}
    {{- with $policy.extraIngress }}{{ toYaml . | nindent 4 }}{{ end }}
{{- if $policy.istioAmbient }}
---
# A NetworkPolicy cannot see the ports inside the tunnel, so this repeats its limits.
# The principal "*" is any client in the mesh. Other clients are left to the NetworkPolicy.
apiVersion: security.istio.io/v1
kind: AuthorizationPolicy
metadata:
  name: {{ .Release.Name }}
spec:
  selector:
    matchLabels: { clusterboot.io/cluster: {{ .Release.Name }} }
  action: DENY
  rules:
    - to: [ { operation: { ports: [ "7946" ] } } ]
      from:
        - source: { principals: [ "*" ], notPrincipals: [ "*/ns/{{ .Release.Namespace }}/sa/{{ .Release.Name }}" ] }
    - to: [ { operation: { ports: [ "8081" ] } } ]
      from:
        - source: { principals: [ "*" ], notNamespaces: [ {{ quote .Values.monitoringNamespace }} ] }
{{- end }}
{{- else if or $policy.istioAmbient $policy.extraIngress }}
{{- fail "networkPolicy.istioAmbient and networkPolicy.extraIngress have no effect, because networkPolicy.enabled is false" }}
{{- end }}
