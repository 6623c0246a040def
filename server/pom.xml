<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.matriarch</groupId>
    <artifactId>matriarch</artifactId>
    <version>0.2.0-SNAPSHOT</version>
  </parent>
  <!-- tooling/publish/server builds the published matriarch-server artifact from this module. -->
  <artifactId>matriarch-server-classes</artifactId>
  <name>Matriarch :: server</name>
  <description>The host of the core: sockets, files, clock and configuration</description>

  <properties>
    <maven.javadoc.skip>false</maven.javadoc.skip>
    <test.perCpu>1.5</test.perCpu>
  </properties>

  <dependencies>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-wire</artifactId></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-core</artifactId></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-storage</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-base</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>

    <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kerby</groupId><artifactId>kerb-simplekdc</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-harness</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <resources>
      <resource><directory>src/main/resources</directory><filtering>true</filtering></resource>
    </resources>
    <plugins>
      <plugin><groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId></plugin>
      <plugin>
        <!--
          Many tests wait for timeouts, so several JVMs run in parallel. Each runs one class at a time, because tests change system
          properties and capture logs. A class annotated with @Execution(CONCURRENT) also runs its methods in parallel.
        -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <forkCount>${test.parallelism}</forkCount>
          <properties>
            <configurationParameters>
              junit.jupiter.execution.parallel.enabled=true
              junit.jupiter.execution.parallel.config.strategy=fixed
              junit.jupiter.execution.parallel.config.fixed.parallelism=6
            </configurationParameters>
          </properties>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
