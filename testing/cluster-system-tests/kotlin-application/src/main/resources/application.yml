spring:
  task.scheduling.pool.size: 8
clusterboot:
  shutdown-delay: 0s
  security.allow-commands: true
management:
  endpoints.web.exposure.include: health, cluster
