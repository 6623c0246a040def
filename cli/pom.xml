<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.matriarch</groupId>
    <artifactId>matriarch</artifactId>
    <version>0.4.0</version>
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
    <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId></dependency>
    <dependency><groupId>org.jline</groupId><artifactId>jline-reader</artifactId></dependency>
    <dependency><groupId>org.jline</groupId><artifactId>jline-terminal-ffm</artifactId></dependency>
    <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId></dependency>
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
          <!-- Netty would load Bouncy Castle in every server, which the product's jar prevents. -->
          <classpathDependencyExcludes><exclude>org.bouncycastle:*</exclude></classpathDependencyExcludes>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <configuration combine.self="override"/>
        <executions>
          <execution>
            <!--
              Keeps only the used part of Bouncy Castle, in a private package. The whole library would add 18 MB. Under its own name, Netty
              would load it in every server, and it would conflict with the signed copy of Hadoop or Kafka. This is a step of its own,
              so that Netty's references to the library stay as they are. The module dist also uses the result.
            -->
            <id>default</id>
            <configuration>
              <outputFile>${project.build.directory}/shaded/provision.jar</outputFile>
              <artifactSet>
                <includes><include>io.matriarch:matriarch-provision</include><include>org.bouncycastle</include></includes>
                <excludes><exclude>io.matriarch:matriarch-cli</exclude></excludes>
              </artifactSet>
              <minimizeJar>true</minimizeJar>
              <relocations>
                <relocation><pattern>org.bouncycastle</pattern><shadedPattern>io.matriarch.shaded.org.bouncycastle</shadedPattern></relocation>
              </relocations>
              <filters>
                <filter><artifact>io.matriarch:matriarch-provision</artifact><includes><include>**</include></includes></filter>
                <filter><artifact>*:*</artifact><excludes><exclude>META-INF/**</exclude></excludes></filter>
              </filters>
            </configuration>
          </execution>
          <execution>
            <!-- bin/matriarch runs from one merged jar, because opening forty takes a tenth of a server's startup time. -->
            <id>merged-jar</id>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <outputFile>${project.build.directory}/shaded/merged.jar</outputFile>
              <extraJars><extraJar>${project.build.directory}/shaded/provision.jar</extraJar></extraJars>
              <artifactSet>
                <excludes>
                  <exclude>io.matriarch:matriarch-provision</exclude>
                  <exclude>org.bouncycastle</exclude>
                  <exclude>io.netty:netty-tcnative-boringssl-static</exclude>
                </excludes>
              </artifactSet>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>**/module-info.class</exclude>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <exclude>META-INF/INDEX.LIST</exclude>
                    <exclude>META-INF/*.properties</exclude>
                    <exclude>META-INF/LICENSE*</exclude>
                    <exclude>META-INF/NOTICE*</exclude>
                    <exclude>META-INF/license/**</exclude>
                    <exclude>META-INF/maven/**</exclude>
                    <exclude>META-INF/services/org.slf4j.spi.SLF4JServiceProvider</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/services/org.slf4j.spi.SLF4JServiceProvider</resource>
                  <file>${project.basedir}/src/main/launcher/META-INF/services/org.slf4j.spi.SLF4JServiceProvider</file>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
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
            <!-- The launcher skips the build while the stamp is newer than all sources. -->
            <id>launcher-stamp</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <mkdir dir="${project.build.directory}/launcher"/>
                <!-- Replace the jar by renaming, because servers may be running from the previous one. -->
                <java classname="io.matriarch.bundle.BundleJar" classpathref="maven.compile.classpath" fork="true" failonerror="true">
                  <arg file="${project.build.directory}/shaded/merged.jar"/>
                  <arg file="${project.build.directory}/launcher/new.jar"/>
                </java>
                <delete file="${project.build.directory}/shaded/merged.jar"/>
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
