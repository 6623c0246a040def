<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.matriarch</groupId>
    <artifactId>matriarch</artifactId>
    <version>0.4.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>matriarch-bom</artifactId>
  <packaging>pom</packaging>
  <name>Matriarch :: versions</name>
  <description>Bill of materials for Matriarch's libraries</description>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-candidate</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-spring-boot-starter</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-server</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-testkit</artifactId><version>${project.version}</version></dependency>
      <!-- Their transitive dependencies. -->
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-keys</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-storage</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-wire</artifactId><version>${project.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <configuration>
          <flattenMode>bom</flattenMode>
          <pomElements><properties>remove</properties><dependencyManagement>interpolate</dependencyManagement></pomElements>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
