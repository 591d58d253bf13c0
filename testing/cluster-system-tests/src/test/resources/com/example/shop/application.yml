clusterboot.replica-report.accepted: [ "sse:*.ParcelController.follow" ]
clusterboot.bucket4j.enabled: true
clusterboot.cache.names: [ prices ]
spring.application.name: shop
management.endpoints.web.exposure.include: health, cluster
---
spring.config.activate.on-profile: "!production"
clusterboot.seed-nodes: [ "localhost:7946", "localhost:7947", "localhost:7948" ]
