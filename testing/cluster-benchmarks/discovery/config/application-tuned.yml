# docs/measurements/discovery.md has the reason for each setting.
eureka:
  instance:
    lease-renewal-interval-in-seconds: 3
    lease-expiration-duration-in-seconds: 9
  client.registry-fetch-interval-seconds: 1
  server:
    enable-self-preservation: false
    eviction-interval-timer-in-ms: 1000
    use-read-only-response-cache: false
spring.cloud.loadbalancer.cache.enabled: false
