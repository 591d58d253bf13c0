spring.application.name: web
spring.application.version: "1.0"
clusterboot.name: post
clusterboot.seed-nodes: [ "localhost:7946", "localhost:7947", "localhost:7948" ]
management.endpoints.web.exposure.include: health, cluster
