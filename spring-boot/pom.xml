<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.matriarch</groupId>
    <artifactId>matriarch</artifactId>
    <version>0.2.0-SNAPSHOT</version>
  </parent>
  <artifactId>matriarch-spring-boot-starter</artifactId>
  <name>Matriarch :: Spring Boot starter</name>
  <description>Leader election and scheduled jobs for Spring Boot applications</description>

  <!-- Compiled against the previous major version of Spring Boot. The same classes are tested on both. -->
  <properties>
    <spring-cloud-zookeeper.version>4.3.0</spring-cloud-zookeeper.version>
    <maven.javadoc.skip>false</maven.javadoc.skip>
  </properties>

  <dependencies>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-candidate</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <!-- The application provides these, in its own versions. -->
    <dependency>
      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-autoconfigure</artifactId>
      <version>${spring-boot.former}</version><scope>provided</scope>
    </dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId><version>1.15.12</version><scope>provided</scope></dependency>
    <!-- HealthIndicator of the former and of the current major version. -->
    <dependency>
      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-actuator</artifactId>
      <version>${spring-boot.former}</version><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-health</artifactId>
      <version>${spring-boot.current}</version><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- Health is annotated with these. -->
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId><scope>provided</scope></dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-actuator</artifactId>
      <version>${spring-boot.former}</version><scope>test</scope>
    </dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-testkit-classes</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-harness</artifactId><scope>test</scope></dependency>
    <!-- The migration guide is tested side by side with ShedLock. -->
    <dependency>
      <groupId>net.javacrumbs.shedlock</groupId><artifactId>shedlock-spring</artifactId>
      <version>${shedlock.version}</version><scope>test</scope>
      <exclusions><exclusion><groupId>org.springframework</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>net.javacrumbs.shedlock</groupId><artifactId>shedlock-provider-inmemory</artifactId>
      <version>${shedlock.version}</version><scope>test</scope>
    </dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-junit</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <excludedGroups>spring-cloud</excludedGroups>
          <classpathDependencyExcludes><exclude>org.springframework.boot:spring-boot-health</exclude></classpathDependencyExcludes>
          <systemPropertyVariables><expected.spring-boot>${spring-boot.former}</expected.spring-boot></systemPropertyVariables>
        </configuration>
        <executions>
          <execution>
            <id>spring-boot-4</id>
            <phase>${test.phase.variants}</phase>
            <goals><goal>test</goal></goals>
            <configuration>
              <reportNameSuffix>spring-boot-4</reportNameSuffix>
              <excludedGroups>spring-cloud,shedlock</excludedGroups>
              <classpathDependencyExcludes>
                <exclude>org.springframework:*</exclude>
                <exclude>org.springframework.boot:*</exclude>
                <exclude>io.micrometer:*</exclude>
                <exclude>ch.qos.logback:*</exclude>
                <exclude>org.apache.logging.log4j:*</exclude>
                <exclude>org.slf4j:*</exclude>
                <exclude>org.hdrhistogram:*</exclude>
                <exclude>org.jspecify:*</exclude>
                <exclude>jakarta.annotation:*</exclude>
                <exclude>org.yaml:*</exclude>
              </classpathDependencyExcludes>
              <additionalClasspathDependencies>
                <dependency>
                  <groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-actuator</artifactId>
                  <version>${spring-boot.current}</version>
                </dependency>
              </additionalClasspathDependencies>
              <systemPropertyVariables><expected.spring-boot>${spring-boot.current}</expected.spring-boot></systemPropertyVariables>
            </configuration>
          </execution>
          <execution>
            <!-- Separate, because Spring Cloud would connect and register in every other test. -->
            <id>spring-cloud</id>
            <phase>${test.phase.variants}</phase>
            <goals><goal>test</goal></goals>
            <configuration>
              <groups>spring-cloud</groups>
              <excludedGroups combine.self="override"/>
              <additionalClasspathDependencies>
                <dependency>
                  <groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-web</artifactId>
                  <version>${spring-boot.former}</version>
                  <exclusions>
                    <exclusion><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter</artifactId></exclusion>
                    <exclusion><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-json</artifactId></exclusion>
                  </exclusions>
                </dependency>
                <dependency>
                  <groupId>org.springframework.cloud</groupId><artifactId>spring-cloud-starter-zookeeper-discovery</artifactId>
                  <version>${spring-cloud-zookeeper.version}</version>
                  <exclusions>
                    <exclusion><groupId>org.springframework.boot</groupId><artifactId>*</artifactId></exclusion>
                    <exclusion><groupId>org.springframework</groupId><artifactId>*</artifactId></exclusion>
                    <exclusion><groupId>org.apache.zookeeper</groupId><artifactId>*</artifactId></exclusion>
                    <exclusion><groupId>com.fasterxml.jackson.core</groupId><artifactId>*</artifactId></exclusion>
                    <exclusion><groupId>org.slf4j</groupId><artifactId>*</artifactId></exclusion>
                    <exclusion><groupId>org.springframework.cloud</groupId><artifactId>spring-cloud-starter-loadbalancer</artifactId></exclusion>
                  </exclusions>
                </dependency>
              </additionalClasspathDependencies>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
