# Generated from the chart by deploy/kubernetes/render.
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: shop
spec:
  podSelector:
    matchLabels: { clusterboot.io/cluster: shop }
  policyTypes: [ Ingress ]
  ingress:
    - ports: [ { port: 8080 } ]
    # Linkerd carries the traffic of an opaque port to its proxy on 4143.
    - ports: [ { port: 7946 }, { port: 4143 } ]
      from:
        - podSelector:
            matchLabels: { clusterboot.io/cluster: shop }
    # A sidecar of Istio redirects scraping to 15020.
    - ports: [ { port: 8081 }, { port: 15020 } ]
      from:
        - namespaceSelector:
            matchLabels: { kubernetes.io/metadata.name: monitoring }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: shop
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: { app: shop }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: shop-lighthouse
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: { app: shop-lighthouse }
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: shop
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector: { app: shop }
  ports:
    - { name: http, port: 80, targetPort: http }
---
apiVersion: v1
kind: Service
metadata:
  name: shop-nodes
  annotations: { config.linkerd.io/opaque-ports: "7946" }
spec:
  clusterIP: None
  # A pod becomes ready only after it has joined.
  publishNotReadyAddresses: true
  selector: { clusterboot.io/cluster: shop }
  ports:
    - { name: cluster, port: 7946, appProtocol: tcp }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 3
  minReadySeconds: 10
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 1
  selector:
    matchLabels: { app: shop }
  template:
    metadata:
      labels: { app: shop, clusterboot.io/cluster: shop }
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "8081"
        prometheus.io/path: /actuator/prometheus
        # Without TLS, Linkerd would pass the streams of all members through one connection.
        config.linkerd.io/opaque-ports: "7946"
    spec:
      serviceAccountName: shop
      automountServiceAccountToken: false
      # Kubernetes would set SERVER_PORT for a Service named "server".
      enableServiceLinks: false
      terminationGracePeriodSeconds: 90
      securityContext: { runAsNonRoot: true, runAsUser: 10001, seccompProfile: { type: RuntimeDefault } }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app: shop }
      containers:
        - name: node
          image: sample-app:0.1.0
          env:
            - name: CLUSTERBOOT_NAME
              value: shop
            - name: CLUSTERBOOT_HOST
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: CLUSTERBOOT_BIND_HOST
              value: 0.0.0.0
            - name: CLUSTERBOOT_SEED_NODES
              value: shop-lighthouse-0.shop-nodes:7946,shop-lighthouse-1.shop-nodes:7946,shop-lighthouse-2.shop-nodes:7946
            - name: CLUSTERBOOT_SSL_BUNDLE
              value: cluster
            - name: CLUSTERBOOT_SSL_PEER_NAME
              value: shop-nodes
            - name: SPRING_SSL_BUNDLE_PEM_CLUSTER_RELOADONUPDATE
              value: "true"
            - name: SPRING_SSL_BUNDLE_PEM_CLUSTER_KEYSTORE_CERTIFICATE
              value: file:/var/run/secrets/cluster/tls.crt
            - name: SPRING_SSL_BUNDLE_PEM_CLUSTER_KEYSTORE_PRIVATEKEY
              value: file:/var/run/secrets/cluster/tls.key
            - name: SPRING_SSL_BUNDLE_PEM_CLUSTER_TRUSTSTORE_CERTIFICATE
              value: file:/var/run/secrets/cluster/ca.crt
            - name: SPRING_MVC_SERVLET_LOADONSTARTUP
              value: "1"
            - name: MANAGEMENT_SERVER_PORT
              value: "8081"
            - name: MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE
              value: health,cluster,prometheus
            - name: MANAGEMENT_ENDPOINT_HEALTH_GROUP_READINESS_INCLUDE
              value: readinessState,cluster
          ports:
            - { name: http, containerPort: 8080 }
            - { name: management, containerPort: 8081 }
            - { name: cluster, containerPort: 7946 }
          startupProbe:
            httpGet: { path: /actuator/health/liveness, port: management }
            periodSeconds: 2
            failureThreshold: 90
          livenessProbe:
            httpGet: { path: /actuator/health/liveness, port: management }
            timeoutSeconds: 5
          readinessProbe:
            httpGet: { path: /actuator/health/readiness, port: management }
            periodSeconds: 1
            timeoutSeconds: 3
            failureThreshold: 1
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 250m
              memory: 512Mi
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ ALL ] } }
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            - { name: tls, mountPath: /var/run/secrets/cluster, readOnly: true }
      volumes:
        - { name: tmp, emptyDir: {} }
        - { name: tls, secret: { secretName: shop-nodes } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: shop-lighthouse
spec:
  replicas: 3
  minReadySeconds: 10
  serviceName: shop-nodes
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app: shop-lighthouse }
  template:
    metadata:
      labels: { app: shop-lighthouse, clusterboot.io/cluster: shop }
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "8081"
        prometheus.io/path: /actuator/prometheus
        # Without TLS, Linkerd would pass the streams of all members through one connection.
        config.linkerd.io/opaque-ports: "7946"
    spec:
      serviceAccountName: shop
      automountServiceAccountToken: false
      # Kubernetes would set SERVER_PORT for a Service named "server".
      enableServiceLinks: false
      terminationGracePeriodSeconds: 90
      securityContext: { runAsNonRoot: true, runAsUser: 10001, seccompProfile: { type: RuntimeDefault } }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app: shop-lighthouse }
      containers:
        - name: node
          image: lighthouse:0.1.0
          env:
            - name: CLUSTERBOOT_NAME
              value: shop
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: CLUSTERBOOT_HOST
              value: $(POD_NAME).shop-nodes
            - name: CLUSTERBOOT_BIND_HOST
              value: 0.0.0.0
            - name: CLUSTERBOOT_SEED_NODES
              value: shop-lighthouse-0.shop-nodes:7946,shop-lighthouse-1.shop-nodes:7946,shop-lighthouse-2.shop-nodes:7946
            - name: CLUSTERBOOT_SSL_BUNDLE
              value: cluster
            - name: CLUSTERBOOT_SSL_PEER_NAME
              value: shop-nodes
            - name: SPRING_SSL_BUNDLE_PEM_CLUSTER_RELOADONUPDATE
              value: "true"
            - name: SPRING_SSL_BUNDLE_PEM_CLUSTER_KEYSTORE_CERTIFICATE
              value: file:/var/run/secrets/cluster/tls.crt
            - name: SPRING_SSL_BUNDLE_PEM_CLUSTER_KEYSTORE_PRIVATEKEY
              value: file:/var/run/secrets/cluster/tls.key
            - name: SPRING_SSL_BUNDLE_PEM_CLUSTER_TRUSTSTORE_CERTIFICATE
              value: file:/var/run/secrets/cluster/ca.crt
            - name: SERVER_PORT
              value: "8081"
            - name: CLUSTERCTL_NODE
              value: http://localhost:8081
          ports:
            - { name: management, containerPort: 8081 }
            - { name: cluster, containerPort: 7946 }
          startupProbe:
            httpGet: { path: /actuator/health/liveness, port: management }
            periodSeconds: 2
            failureThreshold: 90
          livenessProbe:
            httpGet: { path: /actuator/health/liveness, port: management }
            timeoutSeconds: 5
          readinessProbe:
            httpGet: { path: /actuator/health/readiness, port: management }
            periodSeconds: 1
            timeoutSeconds: 3
            failureThreshold: 1
          resources:
            requests: { cpu: 50m, memory: 256Mi }
            limits: { memory: 384Mi }
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ ALL ] } }
          volumeMounts:
            - { name: tmp, mountPath: /tmp }
            - { name: tls, mountPath: /var/run/secrets/cluster, readOnly: true }
      volumes:
        - { name: tmp, emptyDir: {} }
        - { name: tls, secret: { secretName: shop-nodes } }
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: shop-authority
spec:
  isCA: true
  commonName: shop-authority
  secretName: shop-authority
  duration: 87600h
  # With a new private key, the members would not trust each other until all of them have the new authority.
  privateKey: { algorithm: ECDSA, rotationPolicy: Never }
  issuerRef: { name: shop-self-signed }
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: shop-nodes
spec:
  commonName: shop-nodes
  dnsNames: [ shop-nodes ]
  secretName: shop-nodes
  usages: [ digital signature, server auth, client auth ]
  privateKey: { algorithm: ECDSA, encoding: PKCS8, rotationPolicy: Always }
  issuerRef: { name: shop-authority }
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: shop-self-signed
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: shop-authority
spec:
  ca: { secretName: shop-authority }
