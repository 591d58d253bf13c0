spring.application.name: stock
management.endpoints.web.exposure.include: health, serviceregistry
