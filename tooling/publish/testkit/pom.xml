<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.matriarch</groupId>
    <artifactId>matriarch</artifactId>
    <version>0.4.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>matriarch-testkit</artifactId>
  <name>Matriarch :: testkit, as published</name>
  <description>Servers and ensembles inside a JUnit test</description>

  <!-- The testkit classes, rewritten to use the relocated Netty in matriarch-server. -->
  <dependencies>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-server</artifactId></dependency>
    <dependency>
      <groupId>io.matriarch</groupId><artifactId>matriarch-testkit-classes</artifactId>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>

  <properties>
    <!-- The classes of the testkit module are shaded into this jar. -->
    <maven.source.skip>true</maven.source.skip>
  </properties>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- Otherwise an incremental build shades the previous shaded jar, whose outdated classes win. -->
            <id>default-jar</id>
            <configuration><forceCreation>true</forceCreation></configuration>
          </execution>
          <execution>
            <id>sources</id>
            <phase>package</phase>
            <goals><goal>jar</goal></goals>
            <configuration><classesDirectory>../../../testkit/src/main/java</classesDirectory><classifier>sources</classifier></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <configuration>
          <artifactSet><includes><include>io.matriarch:matriarch-testkit-classes</include></includes></artifactSet>
        </configuration>
      </plugin>
      <plugin>
        <!-- Runs after the shade plugin, which removes the shaded dependencies from the POM. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <executions><execution><id>flatten</id><phase>pre-integration-test</phase></execution></executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>publish</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>javadoc</id>
                <phase>package</phase>
                <goals><goal>jar</goal></goals>
                <configuration><classesDirectory>../../../testkit/target/reports/apidocs</classesDirectory><classifier>javadoc</classifier></configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
