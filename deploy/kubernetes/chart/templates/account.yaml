apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ .Release.Name }}
{{- if eq .Values.topology "deployment" }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ .Release.Name }}
rules:
  - { apiGroups: [ coordination.k8s.io ], resources: [ leases ], verbs: [ create ] }
  - { apiGroups: [ coordination.k8s.io ], resources: [ leases ], verbs: [ get, patch ], resourceNames: [ clusterboot-{{ .Release.Name }} ] }
  {{- if eq .Values.contactPoints "api" }}
  - { apiGroups: [ "" ], resources: [ pods ], verbs: [ list ] }
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ .Release.Name }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ .Release.Name }} }
subjects:
  - { kind: ServiceAccount, name: {{ .Release.Name }} }
{{- end }}
