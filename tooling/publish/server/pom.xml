<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.matriarch</groupId>
    <artifactId>matriarch</artifactId>
    <version>0.4.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>matriarch-server</artifactId>
  <name>Matriarch :: server, as published</name>
  <description>An embeddable Matriarch server, with its largest dependencies relocated</description>

  <!--
    ZooKeeper's client and Spring Boot 3 use Netty 4.1, but the server needs 4.2. Spring Boot also sets the version of Jackson's
    annotations, and Jackson fails with older ones. An application's Commons Text may lack the classes that the server uses. The published
    server therefore contains relocated copies. The other modules of this build use the unshaded classes.
  -->
  <dependencies>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-server-classes</artifactId></dependency>
  </dependencies>

  <properties>
    <!-- The classes of the server module are shaded into this jar. -->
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
            <configuration><classesDirectory>../../../server/src/main/java</classesDirectory><classifier>sources</classifier></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <configuration>
          <promoteTransitiveDependencies>true</promoteTransitiveDependencies>
          <artifactSet>
            <includes>
              <include>io.matriarch:matriarch-server-classes</include>
              <include>io.netty:*</include>
              <include>tools.jackson.core:*</include>
              <include>com.fasterxml.jackson.core:jackson-annotations</include>
              <include>org.apache.commons:commons-text</include>
              <include>org.apache.commons:commons-lang3</include>
            </includes>
          </artifactSet>
          <relocations combine.children="append">
            <relocation><pattern>tools.jackson</pattern><shadedPattern>io.matriarch.shaded.tools.jackson</shadedPattern></relocation>
            <relocation>
              <pattern>com.fasterxml.jackson</pattern><shadedPattern>io.matriarch.shaded.com.fasterxml.jackson</shadedPattern>
            </relocation>
            <relocation>
              <pattern>org.apache.commons.text</pattern><shadedPattern>io.matriarch.shaded.org.apache.commons.text</shadedPattern>
            </relocation>
            <relocation>
              <pattern>org.apache.commons.lang3</pattern><shadedPattern>io.matriarch.shaded.org.apache.commons.lang3</shadedPattern>
            </relocation>
          </relocations>
          <filters combine.children="append">
            <filter>
              <!-- The shaded jar is not a multi-release jar, and has its own license and notice. -->
              <artifact>*.jackson.core:*</artifact>
              <excludes>
                <exclude>META-INF/versions/**</exclude><exclude>META-INF/LICENSE</exclude><exclude>META-INF/NOTICE</exclude>
              </excludes>
            </filter>
            <filter><artifact>org.apache.commons:*</artifact><excludes><exclude>META-INF/*.txt</exclude></excludes></filter>
          </filters>
          <transformers>
            <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
          </transformers>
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
          <plugin><groupId>org.cyclonedx</groupId><artifactId>cyclonedx-maven-plugin</artifactId></plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>javadoc</id>
                <phase>package</phase>
                <goals><goal>jar</goal></goals>
                <configuration><classesDirectory>../../../server/target/reports/apidocs</classesDirectory><classifier>javadoc</classifier></configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
