# Only addresses. With its default data center, MyOwn, Eureka asks no service for the metadata of a cloud.
eureka:
  client.service-url.defaultZone: http://127.0.0.1:${meeting-port}/eureka/
  instance:
    hostname: 127.0.0.1
    ip-address: 127.0.0.1
