spring.application.name: demo
# For one machine only: replace this line before you deploy
clusterboot.seed-nodes: [ "localhost:7946", "localhost:7947", "localhost:7948" ]
management.endpoints.web.exposure.include: health, cluster
clusterboot.routers.packing:
  strategy: round-robin
  role: worker
  retries: 1
