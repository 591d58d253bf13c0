spring.application.name: pricing
clusterboot.name: shop
clusterboot.roles: [ pricing ]
clusterboot.routers.quotes:
  strategy: consistent-hash
  role: pricing
clusterboot.routers.labels:
  role: pricing
  pool.max-total: 20
  pool.max-per-node: 4
