<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>io.clusterboot</groupId>
		<artifactId>cluster-parent</artifactId>
		<version>0.1.0-SNAPSHOT</version>
	</parent>
	<artifactId>cluster-spring-boot-starter</artifactId>
	<name>Cluster Spring Boot Starter</name>
	<description>The one dependency of an application that becomes a cluster member</description>

	<dependencies>
		<dependency>
			<groupId>io.clusterboot</groupId>
			<artifactId>cluster-core</artifactId>
		</dependency>
		<dependency>
			<groupId>io.clusterboot</groupId>
			<artifactId>cluster-messaging</artifactId>
		</dependency>
		<dependency>
			<groupId>io.clusterboot</groupId>
			<artifactId>cluster-ownership</artifactId>
		</dependency>
		<dependency>
			<groupId>io.clusterboot</groupId>
			<artifactId>cluster-spring-boot-autoconfigure</artifactId>
		</dependency>
		<dependency>
			<groupId>io.clusterboot</groupId>
			<artifactId>cluster-entities</artifactId>
		</dependency>
		<dependency>
			<groupId>io.clusterboot</groupId>
			<artifactId>cluster-caches</artifactId>
		</dependency>
		<dependency>
			<groupId>io.clusterboot</groupId>
			<artifactId>cluster-rate-limits</artifactId>
		</dependency>
		<dependency>
			<groupId>io.clusterboot</groupId>
			<artifactId>cluster-websocket</artifactId>
		</dependency>
		<dependency>
			<groupId>io.clusterboot</groupId>
			<artifactId>cluster-integration</artifactId>
		</dependency>
		<dependency>
			<!-- Events and locks find a reactive transaction through it. -->
			<groupId>io.micrometer</groupId>
			<artifactId>context-propagation</artifactId>
			<exclusions>
				<!-- Annotations only, in versions that differ. -->
				<exclusion>
					<groupId>com.google.code.findbugs</groupId>
					<artifactId>jsr305</artifactId>
				</exclusion>
			</exclusions>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter</artifactId>
		</dependency>
		<dependency>
			<!-- Not Spring Boot's starter for Jackson: its JsonMapper bean would replace Jackson 2 or Gson in the controllers of an application. -->
			<groupId>tools.jackson.core</groupId>
			<artifactId>jackson-databind</artifactId>
		</dependency>
	</dependencies>
</project>
