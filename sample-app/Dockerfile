# In the directory of the sources, after mvn package -DskipTests: docker build -f sample-app/Dockerfile -t sample-app:0.1.0 .
FROM eclipse-temurin:17-jre
COPY sample-app/target/sample-app.jar /sample-app.jar
# An extracted jar and a class archive shorten the start and the first requests.
RUN java -Djarmode=tools -jar /sample-app.jar extract --destination /app \
  && java -XX:ArchiveClassesAtExit=/app/classes.jsa -Dspring.context.exit=onRefresh -jar /app/sample-app.jar
USER 10001
ENTRYPOINT ["java", "-XX:SharedArchiveFile=/app/classes.jsa", "-jar", "/app/sample-app.jar"]
