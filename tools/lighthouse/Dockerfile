# In the directory of the sources, after mvn package -DskipTests: docker build -f tools/lighthouse/Dockerfile -t lighthouse:0.1.0 .
FROM eclipse-temurin:17-jre
COPY tools/lighthouse/target/lighthouse.jar /lighthouse.jar
COPY tools/clusterctl/clusterctl tools/clusterctl/target/clusterctl.jar /usr/local/bin/
# An extracted jar and a class archive shorten the start. The training run joins no cluster, and has a port and a secret only to load their classes.
RUN java -Djarmode=tools -jar /lighthouse.jar extract --destination /app \
  && java -XX:ArchiveClassesAtExit=/app/classes.jsa -Dspring.context.exit=onRefresh -jar /app/lighthouse.jar \
    --server.port=0 --clusterboot.host=127.0.0.1 --clusterboot.security.secret=$(head -c 32 /dev/urandom | base64)
ENV CLUSTERCTL_NODE=localhost:7946 XDG_CACHE_HOME=/tmp
USER 10001
ENTRYPOINT ["java", "-Xmx64m", "-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError", "-XX:SharedArchiveFile=/app/classes.jsa", "-jar", "/app/lighthouse.jar"]
