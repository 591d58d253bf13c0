apiVersion: v2
name: cluster-boot
description: A Spring Boot application whose pods form a cluster
version: 0.1.0
kubeVersion: ">=1.27.0-0"
