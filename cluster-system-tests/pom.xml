<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>io.clusterboot</groupId>
		<artifactId>cluster-parent</artifactId>
		<version>0.1.0-SNAPSHOT</version>
	</parent>
	<artifactId>cluster-system-tests</artifactId>
	<name>System Tests</name>
	<description>Tests of the whole product: with real processes, networks and a browser</description>

	<properties>
		<japicmp.version>0.27.0</japicmp.version>
		<processes.forkCount>0.5C</processes.forkCount>
	</properties>

	<dependencies>
		<dependency>
			<groupId>io.clusterboot</groupId>
			<artifactId>sample-app</artifactId>
			<version>${project.version}</version>
			<scope>test</scope>
		</dependency>
		<!-- The tests start the jars of the next two modules, so Maven must build them first. -->
		<dependency>
			<groupId>io.clusterboot</groupId>
			<artifactId>clusterctl</artifactId>
			<version>${project.version}</version>
			<type>pom</type>
			<scope>test</scope>
			<exclusions>
				<exclusion>
					<groupId>*</groupId>
					<artifactId>*</artifactId>
				</exclusion>
			</exclusions>
		</dependency>
		<dependency>
			<groupId>io.clusterboot</groupId>
			<artifactId>lighthouse</artifactId>
			<version>${project.version}</version>
			<type>pom</type>
			<scope>test</scope>
			<exclusions>
				<exclusion>
					<groupId>*</groupId>
					<artifactId>*</artifactId>
				</exclusion>
			</exclusions>
		</dependency>
		<dependency>
			<groupId>io.clusterboot</groupId>
			<artifactId>cluster-stores</artifactId>
			<type>test-jar</type>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>com.github.siom79.japicmp</groupId>
			<artifactId>japicmp</artifactId>
			<version>${japicmp.version}</version>
			<scope>test</scope>
		</dependency>
		<!-- For Replica. With the starter for JDBC, each sample in a test would need a database. -->
		<dependency>
			<groupId>com.zaxxer</groupId>
			<artifactId>HikariCP</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework</groupId>
			<artifactId>spring-jdbc</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.mariadb.jdbc</groupId>
			<artifactId>mariadb-java-client</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.postgresql</groupId>
			<artifactId>postgresql</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>com.deque.html.axe-core</groupId>
			<artifactId>playwright</artifactId>
			<version>${axe.version}</version>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>io.fabric8</groupId>
			<artifactId>certmanager-model</artifactId>
			<version>${fabric8.version}</version>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>com.microsoft.playwright</groupId>
			<artifactId>playwright</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-test</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-websocket</artifactId>
			<scope>test</scope>
		</dependency>
	</dependencies>

	<build>
		<plugins>
			<plugin>
				<!-- Runs the tests that start processes from the jars. -->
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-failsafe-plugin</artifactId>
				<configuration>
					<!-- A class keeps two cores busy while its processes start, which would break the limits of time in another one. -->
					<forkCount>${processes.forkCount}</forkCount>
					<classesDirectory>${project.build.outputDirectory}</classesDirectory>
					<excludes>
						<!-- They need the released build. .ci/released makes it and names them. -->
						<exclude>**/Released*IT.java</exclude>
					</excludes>
					<systemPropertyVariables>
						<cluster.jars>${maven.multiModuleProjectDirectory}</cluster.jars>
					</systemPropertyVariables>
				</configuration>
			</plugin>
		</plugins>
	</build>

	<profiles>
		<profile>
			<!-- Only this profile compiles Kotlin and downloads the tracing agents. -->
			<id>slow</id>
			<dependencies>
				<dependency>
					<groupId>io.clusterboot</groupId>
					<artifactId>kotlin-application</artifactId>
					<version>${project.version}</version>
					<type>pom</type>
					<scope>test</scope>
					<exclusions>
						<exclusion>
							<groupId>*</groupId>
							<artifactId>*</artifactId>
						</exclusion>
					</exclusions>
				</dependency>
			</dependencies>
		</profile>
	</profiles>
</project>
