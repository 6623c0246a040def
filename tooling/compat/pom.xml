<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.matriarch</groupId>
    <artifactId>matriarch</artifactId>
    <version>0.4.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>matriarch-compat</artifactId>
  <name>Matriarch :: compat</name>
  <description>End-to-end tests with unmodified clients and ZooKeeper servers</description>

  <dependencies>
    <!-- The tests start servers with bin/matriarch, which runs the jar of cli. -->
    <dependency>
      <!-- Declared only for the build order. Its classes must not be on the class path of the test clients. -->
      <groupId>io.matriarch</groupId><artifactId>matriarch-cli</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- The harness that starts Matriarch and ZooKeeper server processes. -->
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-harness</artifactId><scope>test</scope></dependency>
    <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><scope>test</scope></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId><scope>test</scope></dependency>
    <!-- Jackson 2, for the service discovery of the candidate library and of Curator. -->
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><scope>test</scope></dependency>
    <!-- For raw frames that no client library sends, and for the history checker. -->
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-wire</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-candidate</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-sim</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-testkit-classes</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.curator</groupId><artifactId>curator-recipes</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.curator</groupId><artifactId>curator-x-discovery</artifactId><scope>test</scope></dependency>
    <!-- For the examples of the guide. -->
    <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.mariadb.jdbc</groupId><artifactId>mariadb-java-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kerby</groupId><artifactId>kerb-simplekdc</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-junit</artifactId><scope>test</scope></dependency>
  </dependencies>
  <properties>
    <apache-admin.phase>package</apache-admin.phase>
  </properties>

  <build>
    <plugins>
      <plugin><groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId></plugin>
      <!-- The class path of the scripts in src/trial. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>trial-class-path</id>
            <phase>test-compile</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeTypes>jar</includeTypes>
              <outputFile>${project.build.directory}/trial.classpath</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- A ZooKeeper server with its admin port and Prometheus provider. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-invoker-plugin</artifactId>
        <configuration><projectsDirectory>../harness/zookeeper</projectsDirectory></configuration>
        <executions>
          <execution>
            <id>apache-admin</id>
            <phase>${apache-admin.phase}</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <profiles>server,since-3.6,logback,admin</profiles>
              <goals>-Drelease=${zookeeper.reference.version}</goals>
              <properties><library>${project.build.directory}/apache-admin</library></properties>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- One JVM for each CPU: each starts servers, and more would starve the tests of dist. FreePorts gives each its own ports. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <forkCount>${test.parallelism}</forkCount>
          <!-- This order starts the longest classes early and ends with short ones. -->
          <runOrder>reversealphabetical</runOrder>
        </configuration>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <!-- Selected tests run before the phase package. -->
      <id>selected-tests</id>
      <activation><property><name>test</name></property></activation>
      <properties><apache-admin.phase>process-test-resources</apache-admin.phase></properties>
    </profile>
    <profile>
      <!-- Fault tests on real servers: the classes named *Faults. -->
      <id>faults</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <includes><include>**/*Faults.java</include></includes>
            </configuration>
            <executions>
              <execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- The frameworks and brokers of GuideFaults, which compiles its programs when it runs. Use it with the profile faults. -->
      <id>guide-soak</id>
      <dependencies>
        <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-spring-boot-starter</artifactId><version>${project.version}</version><scope>test</scope></dependency>
        <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter</artifactId><version>${spring-boot.former}</version><scope>test</scope></dependency>
        <dependency><groupId>org.springframework</groupId><artifactId>spring-jdbc</artifactId><version>${spring.former}</version><scope>test</scope></dependency>
        <dependency><groupId>org.springframework</groupId><artifactId>spring-jms</artifactId><version>${spring.former}</version><scope>test</scope></dependency>
        <dependency><groupId>org.springframework.kafka</groupId><artifactId>spring-kafka</artifactId><version>${spring-kafka.former}</version><scope>test</scope></dependency>
        <dependency><groupId>org.apache.activemq</groupId><artifactId>activemq-broker</artifactId><version>${activemq.version}</version><scope>test</scope></dependency>
        <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.former}</version><scope>test</scope></dependency>
        <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>${kafka.former}</version><scope>test</scope></dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- Tests with each supported ZooKeeper release: the classes named *Matrix. -->
      <id>matrix</id>
      <build>
        <plugins>
          <!-- Copies each release and its libraries to target/apache/VERSION. -->
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-invoker-plugin</artifactId>
            <executions>
              <execution>
                <id>apache-releases</id>
                <phase>package</phase>
                <goals><goal>run</goal></goals>
                <configuration>
                  <invokerPropertiesFile>matrix.properties</invokerPropertiesFile>
                  <properties><libraries>${project.build.directory}/apache</libraries></properties>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <includes><include>**/*Matrix.java</include></includes>
            </configuration>
            <executions>
              <execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
