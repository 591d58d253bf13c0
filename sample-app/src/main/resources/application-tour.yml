clusterboot.bucket4j.enabled: true
clusterboot.cache.names: [ times ]
sample.report.cron: "*/5 * * * * *"
