clusterboot:
  name: shop
  host: 127.0.0.1
  port: 0
  seed-nodes: 127.0.0.1:${meeting-port}
  security.secret: ${secret}
---
spring.config.activate.on-profile: gateway
clusterboot.port: ${meeting-port}
