apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
spec:
  selector: { app: {{ .Release.Name }} }
  ports:
    - { name: http, port: 80, targetPort: http }
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-nodes
spec:
  clusterIP: None
  # A pod becomes ready only after it has joined.
  publishNotReadyAddresses: true
  selector: { clusterboot.io/cluster: {{ .Release.Name }} }
  ports:
    - { name: cluster, port: 7946, appProtocol: tcp }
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
    - ports: [ { port: 7946 } ]
      from:
        - podSelector:
            matchLabels: { clusterboot.io/cluster: {{ .Release.Name }} }
    - ports: [ { port: 8081 } ]
      from:
        - namespaceSelector:
            matchLabels: { kubernetes.io/metadata.name: {{ .Values.monitoringNamespace }} }
