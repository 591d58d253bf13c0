<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd" child.project.url.inherit.append.path="false">
	<modelVersion>4.0.0</modelVersion>

	<!-- Has no parent, because an application that imports this file also imports what it inherits. -->
	<groupId>io.clusterboot</groupId>
	<artifactId>cluster-bom</artifactId>
	<version>0.1.0-SNAPSHOT</version>
	<packaging>pom</packaging>
	<name>Cluster Boot BOM</name>
	<description>Bill of materials: the versions of all modules that applications may use</description>
	<licenses>
		<license>
			<name>Apache License, Version 2.0</name>
			<url>https://www.apache.org/licenses/LICENSE-2.0</url>
		</license>
	</licenses>

	<developers>
		<developer>
			<name>Cluster Boot maintainers</name>
		</developer>
	</developers>

	<properties>
		<project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
		<!-- A fixed time stamp in the archives: the same sources give the same bytes. -->
		<project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

		<!-- `spring-boot:run` on a module and all it needs runs only the module that says false here. -->
		<spring-boot.run.skip>true</spring-boot.run.skip>
	</properties>

	<!-- The parent of all modules inherits this list and does not repeat it, so a module that is missing here fails the build of the modules that use it. -->
	<dependencyManagement>
		<dependencies>
			<dependency>
				<groupId>io.clusterboot</groupId>
				<artifactId>cluster-core</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.clusterboot</groupId>
				<artifactId>cluster-messaging</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.clusterboot</groupId>
				<artifactId>cluster-ownership</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.clusterboot</groupId>
				<artifactId>cluster-spring</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.clusterboot</groupId>
				<artifactId>cluster-stores</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.clusterboot</groupId>
				<artifactId>cluster-spring-boot-autoconfigure</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.clusterboot</groupId>
				<artifactId>cluster-entities</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.clusterboot</groupId>
				<artifactId>cluster-caches</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.clusterboot</groupId>
				<artifactId>cluster-rate-limits</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.clusterboot</groupId>
				<artifactId>cluster-websocket</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.clusterboot</groupId>
				<artifactId>cluster-integration</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.clusterboot</groupId>
				<artifactId>cluster-spring-boot-starter</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.clusterboot</groupId>
				<artifactId>cluster-spring-boot-starter-test</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.clusterboot</groupId>
				<artifactId>cluster-spring-boot-test</artifactId>
				<version>${project.version}</version>
			</dependency>
		</dependencies>
	</dependencyManagement>

	<build>
		<pluginManagement>
			<plugins>
				<plugin>
					<!-- `mvn spring-boot:run` looks for its plugin in the first module, which is this one. -->
					<groupId>org.springframework.boot</groupId>
					<artifactId>spring-boot-maven-plugin</artifactId>
					<version>4.1.3</version>
				</plugin>
				<plugin>
					<!-- So does `mvn spring-javaformat:apply`. -->
					<groupId>io.spring.javaformat</groupId>
					<artifactId>spring-javaformat-maven-plugin</artifactId>
					<version>0.0.47</version>
				</plugin>
			</plugins>
		</pluginManagement>
	</build>

	<profiles>
		<profile>
			<!-- What Maven Central requires, for .ci/bundle. It is here because this module is published too, and all others inherit it. -->
			<id>release</id>
			<build>
				<plugins>
					<plugin>
						<!-- Before the Javadoc is written there, so that modules without classes have such a jar too. -->
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-resources-plugin</artifactId>
						<version>3.5.0</version>
						<executions>
							<execution>
								<id>javadoc-legal</id>
								<phase>prepare-package</phase>
								<goals>
									<goal>copy-resources</goal>
								</goals>
								<configuration>
									<outputDirectory>${project.build.directory}/javadoc/apidocs</outputDirectory>
									<resources>
										<resource>
											<directory>${project.build.directory}/legal</directory>
										</resource>
									</resources>
								</configuration>
							</execution>
						</executions>
					</plugin>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-source-plugin</artifactId>
						<version>3.4.0</version>
						<executions>
							<execution>
								<id>sources</id>
								<goals>
									<goal>jar-no-fork</goal>
								</goals>
							</execution>
						</executions>
					</plugin>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-javadoc-plugin</artifactId>
						<version>3.12.0</version>
						<configuration>
							<doclint>none</doclint>
							<excludePackageNames>io.clusterboot.internal,io.clusterboot.internal.*</excludePackageNames>
							<notimestamp>true</notimestamp>
							<outputDirectory>${project.build.directory}/javadoc</outputDirectory>
							<quiet>true</quiet>
						</configuration>
						<executions>
							<execution>
								<id>javadoc</id>
								<goals>
									<goal>jar</goal>
								</goals>
							</execution>
						</executions>
					</plugin>
					<plugin>
						<!-- The list of all dependencies of a module, for scanners. -->
						<groupId>org.cyclonedx</groupId>
						<artifactId>cyclonedx-maven-plugin</artifactId>
						<version>2.9.3</version>
						<executions>
							<execution>
								<id>sbom</id>
								<phase>package</phase>
								<goals>
									<goal>makeBom</goal>
								</goals>
							</execution>
						</executions>
					</plugin>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-gpg-plugin</artifactId>
						<version>3.2.8</version>
						<executions>
							<execution>
								<id>sign</id>
								<goals>
									<goal>sign</goal>
								</goals>
							</execution>
						</executions>
					</plugin>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-deploy-plugin</artifactId>
						<version>3.1.4</version>
					</plugin>
				</plugins>
			</build>
		</profile>
	</profiles>
</project>
