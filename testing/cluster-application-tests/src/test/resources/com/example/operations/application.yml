spring.application.name: shop
clusterboot.dashboard.enabled: true
management.endpoints.web.exposure.include: health, metrics, cluster
management.endpoint.health.group.readiness.include: readinessState, cluster
