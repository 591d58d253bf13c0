spring.application.name: gateway
spring.cloud.gateway.server.webflux.discovery.locator.enabled: true
