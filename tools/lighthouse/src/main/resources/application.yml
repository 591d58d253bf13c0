clusterboot:
  roles: lighthouse
spring:
  main:
    banner-mode: "off"
    log-startup-info: false
management:
  endpoints:
    web:
      exposure:
        include: health, info, cluster, prometheus
  endpoint:
    health:
      show-details: always
      probes:
        enabled: true
      group:
        readiness:
          include: readinessState, cluster
logging:
  level:
    root: warn
    io.clusterboot: info
  pattern:
    console: "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %msg%n%wEx"
