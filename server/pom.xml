<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.matriarch</groupId>
    <artifactId>matriarch</artifactId>
    <version>0.4.0</version>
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
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-keys</artifactId></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-core</artifactId></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-storage</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-base</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-text</artifactId><version>${commons-text.version}</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>

    <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kerby</groupId><artifactId>kerb-simplekdc</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.ow2.asm</groupId><artifactId>asm-tree</artifactId><version>${asm.version}</version><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-harness</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-junit</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!--
              Writes build.properties, whose commit is "HASH EPOCH_SECONDS" or "unknown". An Ant property keeps its first value.
              git-commit-id-maven-plugin 9 reports the wrong commit in a linked worktree.
            -->
            <id>identify-commit</id>
            <phase>generate-resources</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target xmlns:if="ant:if" xmlns:unless="ant:unless">
                <property file="archive.properties"/>
                <condition property="source.commit" value="${archive.commit}">
                  <matches string="${archive.commit}" pattern="^\w+ \d+$"/>
                </condition>
                <!-- A repository further up belongs to another project. -->
                <available unless:set="source.commit" property="git.clone" file="../.git"/>
                <exec if:set="git.clone" executable="git" dir=".." failifexecutionfails="false" logError="true" outputproperty="git.head">
                  <arg line="log -1 --no-show-signature '--format=%H %ct'"/>
                </exec>
                <condition property="git.works"><matches string="${git.head}" pattern="^\w+ \d+$"/></condition>
                <sequential if:set="git.works">
                  <property name="source.commit" value="${git.head}"/>
                  <exec executable="git" dir=".." failonerror="true" logError="true" outputproperty="git.changes">
                    <arg line="--no-optional-locks status --porcelain --untracked-files=normal"/>
                  </exec>
                  <!-- Untracked entries of the top directory, such as a user's zoo.cfg, are not part of the build. -->
                  <condition property="source.modified">
                    <matches string="${git.changes}" pattern="^[^?]|/[^&quot;\r\n]" multiline="true"/>
                  </condition>
                </sequential>
                <echo unless:set="source.commit">The commit is unknown. To record it, build from a clone with git in PATH, or from a "git archive".</echo>
                <property name="source.commit" value="unknown"/>
                <property name="source.modified" value="false"/>
                <concat destfile="${project.build.outputDirectory}/io/matriarch/server/internal/build.properties">
                  <string value="version=${project.version}&#10;commit=${source.commit}&#10;modified=${source.modified}&#10;"/>
                </concat>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- ZooKeeperJar reads this jar. It must not be on the class path. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>newest-zookeeper</id>
            <phase>generate-test-resources</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <skip>${maven.test.skip}</skip>
              <artifactItems>
                <artifactItem>
                  <groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>${zookeeper.newest.version}</version>
                  <destFileName>zookeeper.jar</destFileName>
                  <overWrite>true</overWrite>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/newest-zookeeper</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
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
