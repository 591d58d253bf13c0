# What all contenders share. The command sets instance, timeout, server.port, meeting-port and secret.
server.address: 127.0.0.1
spring:
  main.banner-mode: off
  cloud:
    inetutils.ignored-interfaces: .*
    loadbalancer.retry.enabled: false
management.endpoints.web.exposure.include: health, serviceregistry
# A stack trace for each failed request would cost the contender with more failures more processor time.
logging.exception-conversion-word: "%ex{0}"
---
spring.config.activate.on-profile: gateway
spring.application.name: gateway
spring.cloud.gateway.server.webflux:
  httpclient.response-timeout: ${timeout}
  routes:
    - id: orders
      uri: lb://orders
      predicates: [ Path=/orders ]
---
spring.config.activate.on-profile: orders
spring.application.name: orders
---
spring.config.activate.on-profile: stock
spring.application.name: stock
---
# A single server has no peer to register with.
spring.config.activate.on-profile: registry
spring.application.name: registry
eureka.client:
  register-with-eureka: false
  fetch-registry: false
