# In the directory of the sources, after mvn package: docker build -f sample-app/Dockerfile -t sample-app:0.1.0 .
FROM eclipse-temurin:17-jre
COPY sample-app/target/sample-app.jar /sample-app.jar
USER 10001
ENTRYPOINT ["java", "-jar", "/sample-app.jar"]
