<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<!-- Builds the application together with the project around it, so that no module has to be installed. -->
	<groupId>com.example</groupId>
	<artifactId>reactor</artifactId>
	<version>1.0</version>
	<packaging>pom</packaging>

	<modules>
		<!-- First, because the system tests start it. -->
		<module>pom.xml</module>
		<module>../../..</module>
	</modules>
</project>
