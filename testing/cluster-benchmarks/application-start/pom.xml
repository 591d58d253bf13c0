<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>io.clusterboot</groupId>
		<artifactId>cluster-parent</artifactId>
		<version>0.1.0-SNAPSHOT</version>
		<relativePath>../../../pom.xml</relativePath>
	</parent>
	<artifactId>application-start</artifactId>
	<name>Application Start</name>
	<description>A web application, packaged with and without the starter, whose start is measured</description>

	<dependencies>
		<dependency>
			<!-- Optional, so that the plain jar contains neither the starter nor its dependencies. -->
			<groupId>io.clusterboot</groupId>
			<artifactId>cluster-spring-boot-starter</artifactId>
			<optional>true</optional>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-actuator</artifactId>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-webmvc</artifactId>
		</dependency>
	</dependencies>

	<build>
		<finalName>application-start</finalName>
		<plugins>
			<plugin>
				<groupId>org.springframework.boot</groupId>
				<artifactId>spring-boot-maven-plugin</artifactId>
				<configuration>
					<mainClass>io.clusterboot.benchmarks.application.StartApplication</mainClass>
				</configuration>
				<executions>
					<execution>
						<id>plain</id>
						<goals>
							<goal>repackage</goal>
						</goals>
						<configuration>
							<classifier>plain</classifier>
						</configuration>
					</execution>
					<execution>
						<id>starter</id>
						<goals>
							<goal>repackage</goal>
						</goals>
						<configuration>
							<classifier>starter</classifier>
							<includeOptional>true</includeOptional>
						</configuration>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>
</project>
