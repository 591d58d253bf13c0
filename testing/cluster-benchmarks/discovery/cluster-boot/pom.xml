<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>io.clusterboot</groupId>
		<artifactId>discovery-parent</artifactId>
		<version>0.1.0-SNAPSHOT</version>
	</parent>
	<artifactId>discovery-cluster-boot</artifactId>
	<packaging>pom</packaging>
	<name>Discovery Benchmark, Class Path of Cluster Boot</name>
	<description>What the gateway and the services add for Cluster Boot</description>

	<dependencies>
		<dependency>
			<groupId>io.clusterboot</groupId>
			<artifactId>cluster-spring-boot-starter</artifactId>
		</dependency>
	</dependencies>
</project>
