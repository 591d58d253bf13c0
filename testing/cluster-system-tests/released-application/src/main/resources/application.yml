spring:
  application.name: shop
  task.scheduling.pool.size: 5
clusterboot:
  roles: [ pricing ]
  app-version: 1.0.0
  bucket4j.enabled: true
  cache.names: [ prices ]
  metadata.zone: north
  security.allow-commands: true
management:
  endpoints.web.exposure.include: health, cluster
  endpoint.cluster.show-values: always
  endpoint.health:
    show-details: always
    group.readiness.include: readinessState, cluster
