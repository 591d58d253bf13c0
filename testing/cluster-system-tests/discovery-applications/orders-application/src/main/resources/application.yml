spring.application.name: orders
management.server.base-path: /internal
management.endpoints.web.base-path: /manage
