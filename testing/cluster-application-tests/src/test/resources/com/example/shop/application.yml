clusterboot.cache.names: [ prices ]
clusterboot.name: shop
management.endpoints.web.exposure.include: health, cluster
clusterboot.seed-nodes: [ "localhost:7946", "localhost:7947", "localhost:7948" ]
---
spring.config.activate.on-profile: production
clusterboot.seed-nodes: []
clusterboot.contact-points.jdbc: true
clusterboot.security.secret: ${CLUSTER_SECRET}
