<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.matriarch</groupId>
  <artifactId>zookeeper-release</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <description>
    Copies the jars of the ZooKeeper server -Drelease to the directory -Dlibrary, or to a subdirectory of -Dlibraries. The versions come
    from that release's POMs. This project has no parent and is not a module, because Matriarch's versions would override them.
  </description>

  <properties>
    <library>${libraries}/${release}</library>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>${release}</version>
      <exclusions>
        <!-- The tests use the JDK's TLS provider. -->
        <exclusion><groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId></exclusion>
        <!-- Its native library is for one platform. The profile "server" adds the classes. -->
        <exclusion><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId></exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <defaultGoal>clean:clean dependency:copy-dependencies</defaultGoal>
    <plugins>
      <plugin>
        <!-- Otherwise the jars of another release would stay on the class path. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <version>3.5.0</version>
        <configuration><filesets><fileset><directory>${library}</directory><includes><include>*.jar</include></includes></fileset></filesets></configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <configuration><outputDirectory>${library}</outputDirectory></configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Since 3.5, ZooKeeper's POM declares the libraries that only a server needs as provided or optional. -->
      <id>server</id>
      <dependencyManagement>
        <dependencies>
          <dependency><groupId>org.apache.zookeeper</groupId><artifactId>parent</artifactId><version>${release}</version><type>pom</type><scope>import</scope></dependency>
        </dependencies>
      </dependencyManagement>
      <dependencies>
        <dependency><groupId>commons-cli</groupId><artifactId>commons-cli</artifactId></dependency>
        <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId></dependency>
        <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId></dependency>
      </dependencies>
    </profile>
    <profile>
      <id>since-3.6</id>
      <dependencies>
        <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId></dependency>
        <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId></dependency>
      </dependencies>
    </profile>
    <profile>
      <id>reload4j</id>
      <dependencies>
        <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-reload4j</artifactId></dependency>
        <dependency><groupId>ch.qos.reload4j</groupId><artifactId>reload4j</artifactId></dependency>
      </dependencies>
    </profile>
    <profile>
      <id>logback</id>
      <dependencies><dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency></dependencies>
    </profile>
    <profile>
      <!-- The admin port and the Prometheus provider, in the provider's latest release. -->
      <id>admin</id>
      <dependencies>
        <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
        <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper-prometheus-metrics</artifactId><version>3.9.4</version></dependency>
        <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-servlet</artifactId></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
