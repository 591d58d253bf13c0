{{- if include "cluster-boot.usesCertificates" . -}}
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: {{ .Release.Name }}-self-signed
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ .Release.Name }}-authority
spec:
  isCA: true
  commonName: {{ .Release.Name }}-authority
  secretName: {{ .Release.Name }}-authority
  duration: 87600h
  # With a new private key, the members would not trust each other until all of them have the new authority.
  privateKey: { algorithm: ECDSA, rotationPolicy: Never }
  issuerRef: { name: {{ .Release.Name }}-self-signed }
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: {{ .Release.Name }}-authority
spec:
  ca: { secretName: {{ .Release.Name }}-authority }
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ .Release.Name }}-nodes
spec:
  commonName: {{ .Release.Name }}-nodes
  dnsNames: [ {{ .Release.Name }}-nodes ]
  secretName: {{ .Release.Name }}-nodes
  usages: [ digital signature, server auth, client auth ]
  privateKey: { algorithm: ECDSA, encoding: PKCS8, rotationPolicy: Always }
  issuerRef: { name: {{ .Release.Name }}-authority }
{{- end }}
