clusterboot:
  name: shop
  seed-nodes: [ "localhost:7946", "localhost:7947", "localhost:7948" ]
management:
  endpoints:
    web:
      exposure:
        include: health, cluster
