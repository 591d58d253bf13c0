# The configuration of Replica.
spring:
  application.name: replica
  task.scheduling.pool.size: 3
management:
  endpoints.web.exposure.include: health, cluster
  endpoint.health:
    show-details: always
    group.readiness.include: readinessState, cluster
