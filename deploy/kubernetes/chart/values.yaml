# The name of the Helm release is the name of the cluster.
image: sample-app:0.1.0
replicas: 3

# How the pods are deployed, and what votes for the leader:
# deployment:  a Deployment, with a Lease as the only voter
# statefulset: a StatefulSet whose first three pods vote; "replicas" must be at least 3
# lighthouses: a Deployment, and three lighthouses that vote
topology: deployment

# How the pods of the topology "deployment" find each other: dns or api
contactPoints: dns

lighthouseImage: lighthouse:0.1.0

# Whether the members use mutual TLS, which needs cert-manager or a shared secret in "secret".
# Without TLS, only the NetworkPolicy protects the cluster port.
tls: true

# A shared secret instead of certificates. These values say where the secret is stored, and never contain the secret itself.
secret:
  # The name of a Kubernetes Secret that you have created in the release's namespace
  name: ""
  # The entry in that Secret which holds the shared secret that the pods use
  key: secret
  # The entries in that Secret which hold further secrets that the pods accept during a rotation
  acceptedKeys: []

# The port on which the application's gRPC server listens, such as 9090. Use 0 if the application has no gRPC server.
grpcPort: 0

networkPolicy:
  enabled: true
  # For Istio's ambient mode: admits the health probes, and Istio's tunnel on port 15008. A NetworkPolicy cannot see the
  # ports inside that tunnel, so the chart also adds an AuthorizationPolicy that protects the ports 7946 and 8081.
  # The AuthorizationPolicy needs Istio 1.22 or later, ignores extraIngress, and leaves all other ports open to the mesh.
  # If you need other rules, set "enabled" to false, and write the NetworkPolicy and the AuthorizationPolicy yourself.
  istioAmbient: false
  # Further rules, as in spec.ingress of a NetworkPolicy
  extraIngress: []

# Applies only to a Deployment. A StatefulSet always replaces one pod at a time.
rollingUpdate:
  maxSurge: 1
  # The default is 1. With "replicas: 1" the default is 0, so that the only pod runs until its successor is ready.
  # maxUnavailable: 1

# How long a stopping pod waits before it gets SIGTERM. Set it only if your load balancer needs more than
# clusterboot.shutdown-delay to notice that a pod stops. Needs Kubernetes 1.30.
preStopSeconds: 0

# Set it to the sum of the time for running work (30 s by default), 60 s for the other steps of a shutdown, and preStopSeconds.
terminationGracePeriodSeconds: 90

# Sets clusterboot.timeout-factor, from 1 to 10, for the application and the lighthouses. It also lets the liveness probe
# fail more often before Kubernetes restarts a pod.
# A number in the variable CLUSTERBOOT_TIMEOUTFACTOR in "env" relaxes the probe too, but does not reach the lighthouses.
# A factor that you set elsewhere, such as with valueFrom, in your image or in JAVA_TOOL_OPTIONS, neither relaxes the probe
# nor reaches the lighthouses.
# timeoutFactor: 4

# Sets clusterboot.former-timeout-factor for the application and the lighthouses. Set it to the old factor if all seed
# nodes restart at once with a lower timeoutFactor.
# formerTimeoutFactor: 4

# The namespace whose pods may reach the management port.
monitoringNamespace: monitoring

# Enable this if you use the Prometheus Operator, which ignores the pods' prometheus.io annotations.
prometheusOperator:
  # Adds a PodMonitor, and a PrometheusRule with the alerts for this release.
  enabled: false
  # The labels by which your Prometheus selects these two resources, such as "release: kube-prometheus-stack"
  labels: {}

# Further environment variables of the application, in the same form as in a pod.
# Each replaces the chart's variable of the same name.
#
# The output of "helm template" lists a replaced variable twice, and the last entry counts.
# "kubectl apply --server-side" refuses such duplicates. To get manifests without them, render with Helm 4 and --dry-run=server.
# An installed workload also lists the variable twice if you install it with Helm 3, or if it already had the duplicate.
# To switch such a workload to server-side apply, remove the earlier entry with "kubectl patch --type=json", and then
# upgrade with Helm 4 and --server-side=true.
env: []

resources:
  requests: { cpu: 250m, memory: 512Mi }
  limits: { memory: 512Mi }
