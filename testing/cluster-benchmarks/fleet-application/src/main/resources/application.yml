spring:
  application.name: shop
  main.banner-mode: off
  task.scheduling.pool.size: 3
  datasource:
    username: postgres
    hikari.minimum-idle: 1
clusterboot:
  contact-points.jdbc: true
  cache.names: [ prices ]
management:
  endpoints.web.exposure.include: health, cluster
  endpoint.health.group.readiness.include: readinessState, cluster
