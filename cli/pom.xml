<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.matriarch</groupId>
    <artifactId>matriarch</artifactId>
    <version>0.4.0-SNAPSHOT</version>
  </parent>
  <artifactId>matriarch-cli</artifactId>
  <name>Matriarch :: cli</name>
  <description>bin/matriarch and its subcommands</description>

  <properties>
    <test.perCpu>2</test.perCpu>
  </properties>

  <dependencies>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-sim</artifactId></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-server-classes</artifactId></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-candidate</artifactId></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-testkit-classes</artifactId></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-logging</artifactId></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-admin-client</artifactId></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-backup</artifactId></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-console</artifactId></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-provision</artifactId></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-supervisor</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId></dependency>
    <dependency><groupId>org.jline</groupId><artifactId>jline-reader</artifactId></dependency>
    <dependency><groupId>org.jline</groupId><artifactId>jline-terminal-ffm</artifactId></dependency>
    <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency>
      <groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId><version>${micrometer.version}</version>
      <!-- Only percentiles and pause detection need these. -->
      <exclusions>
        <exclusion><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></exclusion>
        <exclusion><groupId>org.latencyutils</groupId><artifactId>LatencyUtils</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <!-- Used only during the build, to process the merged jar. -->
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-bundle</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-harness</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-admin-client</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-backup</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-junit</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId></plugin>
      <plugin>
        <!-- Many tests wait for processes and timeouts, so several JVMs run in parallel. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <forkCount>${test.parallelism}</forkCount>
          <!-- This order starts the long tests of elect early. -->
          <runOrder>alphabetical</runOrder>
          <!-- Netty would load Bouncy Castle in every server, which the product's jar prevents. The tests of init are in dist. -->
          <classpathDependencyExcludes><exclude>org.bouncycastle:*</exclude></classpathDependencyExcludes>
        </configuration>
      </plugin>
      <plugin>
        <!-- Copies the libraries to target/lib, so that bin/matriarch needs neither Maven nor the local repository. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>launcher-class-path</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!--
          bin/matriarch runs from one merged jar, because opening forty takes a tenth of a server's startup time. Files in
          src/main/launcher override files of the same name. The launcher skips the build while the stamp is newer than all sources.
        -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- Maven keeps the copy of a removed resource. In the merged jar, it would shadow another module's service file. -->
            <id>drop-stale-resources</id>
            <phase>initialize</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <delete>
                  <fileset dir="${project.build.outputDirectory}" excludes="**/*.class" erroronmissingdir="false">
                    <present present="srconly" targetdir="src/main/resources"/>
                  </fileset>
                </delete>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- Otherwise the old jar of a renamed or upgraded library would remain and shadow the new one. -->
            <id>launcher-class-path-anew</id>
            <phase>prepare-package</phase>
            <goals><goal>run</goal></goals>
            <configuration><target><delete dir="${project.build.directory}/lib"/></target></configuration>
          </execution>
          <execution>
            <id>launcher-stamp</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <mkdir dir="${project.build.directory}/launcher"/>
                <jar destfile="${project.build.directory}/launcher/merged.jar" compress="false" duplicate="preserve">
                  <fileset dir="src/main/launcher"/>
                  <zipfileset src="${project.build.directory}/${project.build.finalName}.jar"/>
                  <zipgroupfileset dir="${project.build.directory}/lib" includes="*.jar" excludes="netty-tcnative-boringssl-static-*"/>
                </jar>
                <!-- Replace the jar by renaming, because servers may be running from the previous one. -->
                <java classname="io.matriarch.bundle.BundleJar" classpathref="maven.compile.classpath" fork="true" failonerror="true">
                  <arg file="${project.build.directory}/launcher/merged.jar"/>
                  <arg file="${project.build.directory}/launcher/new.jar"/>
                </java>
                <delete file="${project.build.directory}/launcher/merged.jar"/>
                <move file="${project.build.directory}/launcher/new.jar" tofile="${project.build.directory}/launcher/matriarch.jar"/>
                <touch file="${project.build.directory}/launcher/stamp"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
    </resources>
  </build>
</project>
