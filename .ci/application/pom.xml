<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<!-- An application as users write it. ../boot-versions fills in the versions and runs it. -->
	<parent>
		<groupId>org.springframework.boot</groupId>
		<artifactId>spring-boot-starter-parent</artifactId>
		<version>BOOT_VERSION</version>
		<relativePath/>
	</parent>
	<groupId>com.example</groupId>
	<artifactId>shop</artifactId>
	<version>1.0</version>

	<properties>
		<!-- Selects a profile, and a directory in src with further sources. -->
		<variant>plain</variant>
		<!-- The web framework of the variant jackson2. -->
		<web>webmvc</web>
	</properties>

	<dependencies>
		<dependency>
			<groupId>io.clusterboot</groupId>
			<artifactId>cluster-spring-boot-starter</artifactId>
			<version>STARTER_VERSION</version>
		</dependency>
	</dependencies>

	<build>
		<plugins>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-compiler-plugin</artifactId>
				<configuration>
					<compileSourceRoots>
						<root>${project.basedir}/src/main/java</root>
						<root>${project.basedir}/src/${variant}/java</root>
					</compileSourceRoots>
				</configuration>
			</plugin>
			<plugin>
				<groupId>org.springframework.boot</groupId>
				<artifactId>spring-boot-maven-plugin</artifactId>
			</plugin>
		</plugins>
	</build>

	<profiles>
		<profile>
			<!-- A web application that uses Jackson 2 in place of Jackson 3. -->
			<id>jackson2</id>
			<activation>
				<property>
					<name>variant</name>
					<value>jackson2</value>
				</property>
			</activation>
			<dependencies>
				<dependency>
					<groupId>org.springframework.boot</groupId>
					<artifactId>spring-boot-starter-${web}</artifactId>
					<exclusions>
						<exclusion>
							<groupId>org.springframework.boot</groupId>
							<artifactId>spring-boot-starter-jackson</artifactId>
						</exclusion>
					</exclusions>
				</dependency>
				<dependency>
					<groupId>org.springframework.boot</groupId>
					<artifactId>spring-boot-starter-actuator</artifactId>
				</dependency>
				<dependency>
					<groupId>org.springframework.boot</groupId>
					<artifactId>spring-boot-jackson2</artifactId>
				</dependency>
			</dependencies>
		</profile>
		<profile>
			<!-- Spring Boot 4.0 has no starters for gRPC. Its applications use those of Spring gRPC 1.0. -->
			<id>grpc</id>
			<activation>
				<property>
					<name>variant</name>
					<value>grpc</value>
				</property>
			</activation>
			<dependencyManagement>
				<dependencies>
					<dependency>
						<groupId>org.springframework.grpc</groupId>
						<artifactId>spring-grpc-dependencies</artifactId>
						<version>1.0.3</version>
						<type>pom</type>
						<scope>import</scope>
					</dependency>
				</dependencies>
			</dependencyManagement>
			<dependencies>
				<dependency>
					<groupId>org.springframework.grpc</groupId>
					<artifactId>spring-grpc-spring-boot-starter</artifactId>
				</dependency>
			</dependencies>
		</profile>
	</profiles>
</project>
