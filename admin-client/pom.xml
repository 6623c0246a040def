<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.matriarch</groupId>
    <artifactId>matriarch</artifactId>
    <version>0.4.0</version>
  </parent>
  <artifactId>matriarch-admin-client</artifactId>
  <name>Matriarch :: admin-client</name>
  <description>Inspects and operates a running ensemble</description>

  <dependencies>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-server-classes</artifactId></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-candidate</artifactId></dependency>
    <dependency>
      <groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId><version>${micrometer.version}</version>
      <!-- Only percentiles and pause detection need these. -->
      <exclusions>
        <exclusion><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></exclusion>
        <exclusion><groupId>org.latencyutils</groupId><artifactId>LatencyUtils</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId><version>${micrometer.version}</version>
      <!-- The tools serve only the text format, and record no exemplars. -->
      <exclusions>
        <exclusion><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-formats</artifactId></exclusion>
        <exclusion><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-core</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- Must have the version of the Prometheus client that Micrometer uses. -->
      <groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId><version>${prometheus.version}</version>
    </dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-testkit-classes</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-harness</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-logging</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-junit</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <!--
      The tests of later modules use this module's fixtures. Maven resolves their jar even if it compiles no tests for those modules,
      so it must also exist after mvn compile and with maven.test.skip.
    -->
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions><execution><id>default-testCompile</id><phase>compile</phase></execution></executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>fixtures</id>
            <phase>compile</phase>
            <goals><goal>test-jar</goal></goals>
            <configuration><skip>false</skip></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
