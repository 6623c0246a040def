<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.matriarch</groupId>
    <artifactId>matriarch</artifactId>
    <version>0.4.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>matriarch-harness</artifactId>
  <name>Matriarch :: harness</name>
  <description>Server processes, proxies, raw clients and certificates for tests and benchmarks; not published</description>

  <!-- The tests of other modules use this module, so it may depend only on modules at the start of the build. -->
  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-wire</artifactId></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId></dependency>
    <!-- Provided, so that the class path of a module's tests gets these libraries only if that module declares them. -->
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.apache.kerby</groupId><artifactId>kerb-simplekdc</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-junit</artifactId><scope>test</scope></dependency>
  </dependencies>

  <properties>
    <!-- bin/matriarch sets this when it builds only the CLI, to avoid downloading a ZooKeeper server. -->
    <harness.skipZooKeeper>false</harness.skipZooKeeper>
  </properties>

  <build>
    <plugins>
      <!-- SignerLoader reads these paths, so that Bouncy Castle is not on the class path of other modules' tests. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>bouncycastle-class-path</id>
            <phase>generate-resources</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeGroupIds>org.bouncycastle</includeGroupIds>
              <outputFile>${project.build.outputDirectory}/io/matriarch/harness/tls/bouncycastle.classpath</outputFile>
              <outputEncoding>UTF-8</outputEncoding>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- ZooKeeper runs in a separate process, with its own class path and library versions: target/apache-lib. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-invoker-plugin</artifactId>
        <executions>
          <execution>
            <id>apache-lib</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <skipInvocation>${harness.skipZooKeeper}</skipInvocation>
              <projectsDirectory>zookeeper</projectsDirectory>
              <profiles>server,since-3.6,logback</profiles>
              <goals>-Drelease=${zookeeper.reference.version}</goals>
              <properties><library>${project.build.directory}/apache-lib</library></properties>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
