<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.matriarch</groupId>
    <artifactId>matriarch</artifactId>
    <version>0.2.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>matriarch-outside</artifactId>
  <packaging>pom</packaging>
  <name>Matriarch :: outside</name>
  <description>Builds and tests the examples and other standalone projects against the published artifacts</description>

  <dependencies>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-candidate</artifactId></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-spring-boot-starter</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-testkit</artifactId></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-bom</artifactId><version>${project.version}</version><type>pom</type></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-invoker-plugin</artifactId>
        <version>3.9.1</version>
        <configuration>
          <!-- Installs this build's artifacts into a private repository. Other artifacts come from the build's local repository. -->
          <localRepositoryPath>${project.build.directory}/repository</localRepositoryPath>
          <settingsFile>settings.xml</settingsFile>
          <mavenOpts>-Daether.offline.protocols=file -XX:TieredStopAtLevel=1</mavenOpts>
          <properties><argLine>${test.jvm.compiler} ${test.jvm.memory}</argLine></properties>
          <cloneClean>true</cloneClean>
          <pomIncludes><pomInclude>pom.xml</pomInclude></pomIncludes>
          <goals><goal>test</goal></goals>
          <streamLogsOnFailures>true</streamLogsOnFailures>
        </configuration>
        <executions>
          <execution>
            <id>projects</id>
            <phase>verify</phase>
            <goals><goal>install</goal><goal>run</goal></goals>
            <configuration>
              <projectsDirectory>projects/plain</projectsDirectory>
              <cloneProjectsTo>${project.build.directory}/projects</cloneProjectsTo>
            </configuration>
          </execution>
          <execution>
            <id>examples</id>
            <phase>verify</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <projectsDirectory>../../examples</projectsDirectory>
              <cloneProjectsTo>${project.build.directory}/examples</cloneProjectsTo>
              <reportsDirectory>${project.build.directory}/example-reports</reportsDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
