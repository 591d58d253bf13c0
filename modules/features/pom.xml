<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>io.clusterboot</groupId>
		<artifactId>cluster-parent</artifactId>
		<version>0.1.0-SNAPSHOT</version>
		<relativePath>../../pom.xml</relativePath>
	</parent>
	<artifactId>cluster-features</artifactId>
	<packaging>pom</packaging>
	<name>Cluster Features</name>
	<description>What the modules of features have in common</description>

	<modules>
		<module>cluster-entities</module>
		<module>cluster-caches</module>
		<module>cluster-rate-limits</module>
		<module>cluster-websocket</module>
		<module>cluster-integration</module>
	</modules>

	<dependencies>
		<dependency>
			<groupId>io.clusterboot</groupId>
			<artifactId>cluster-spring-boot-autoconfigure</artifactId>
		</dependency>
		<dependency>
			<groupId>io.clusterboot</groupId>
			<artifactId>cluster-core</artifactId>
			<type>test-jar</type>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>io.clusterboot</groupId>
			<artifactId>cluster-spring</artifactId>
			<type>test-jar</type>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>io.clusterboot</groupId>
			<artifactId>cluster-spring-boot-autoconfigure</artifactId>
			<type>test-jar</type>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>io.micrometer</groupId>
			<artifactId>context-propagation</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-test</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>tools.jackson.core</groupId>
			<artifactId>jackson-databind</artifactId>
			<scope>test</scope>
		</dependency>
	</dependencies>

	<build>
		<plugins>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-compiler-plugin</artifactId>
				<executions>
					<execution>
						<id>default-compile</id>
						<configuration>
							<annotationProcessorPaths combine.children="append">
								<path>
									<groupId>org.springframework.boot</groupId>
									<artifactId>spring-boot-configuration-processor</artifactId>
									<version>${spring-boot.version}</version>
								</path>
								<path>
									<groupId>org.springframework.boot</groupId>
									<artifactId>spring-boot-autoconfigure-processor</artifactId>
									<version>${spring-boot.version}</version>
								</path>
							</annotationProcessorPaths>
						</configuration>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>

	<profiles>
		<profile>
			<id>slow</id>
			<properties>
				<!-- Many slow tests wait for elections and leases. For the others, a further JVM costs more than it gains. -->
				<forkCount>3</forkCount>
			</properties>
		</profile>
	</profiles>
</project>
