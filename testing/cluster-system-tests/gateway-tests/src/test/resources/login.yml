spring.cloud.gateway.server.webflux.routes:
  - id: login
    uri: ${accounts.url}
    predicates:
      - Path=/login
    filters:
      - name: RequestRateLimiter
        args:
          bucket4j-rate-limiter.capacity: 2
          bucket4j-rate-limiter.refill-period: 1h
