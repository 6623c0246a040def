<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.matriarch</groupId>
    <artifactId>matriarch</artifactId>
    <version>0.4.0</version>
  </parent>
  <artifactId>matriarch-dist</artifactId>
  <name>Matriarch :: dist</name>
  <description>The installation tarball, with ZooKeeper-compatible scripts and main classes</description>

  <properties>
    <!--
      Never published as an artifact: the classes with ZooKeeper's names would shadow the originals on a shared class path. That breaks
      Curator's test server, which extends QuorumPeerMain.
    -->
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-cli</artifactId></dependency>
    <!-- The version that ZooKeeper ships, so that its shell and tools parse arguments and print their usage in the same way. -->
    <dependency><groupId>commons-cli</groupId><artifactId>commons-cli</artifactId><version>${commons-cli.version}</version></dependency>
    <!-- Needed by ZooKeeper's snapshot and log tools, which are in the ZooKeeper jar. -->
    <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId><version>${dropwizard.version}</version><scope>runtime</scope></dependency>
    <!-- ZooKeeper's SnapshotFormatter needs Jackson 2 for -json. -->
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId><scope>runtime</scope></dependency>
    <!-- Used only during the build, to process the merged jar. -->
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-bundle</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-harness</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-junit</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- The tests compare the merged jar with these. -->
            <id>libraries</id>
            <phase>prepare-package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeArtifactIds>netty-tcnative-boringssl-static</excludeArtifactIds>
              <outputDirectory>${project.build.directory}/libraries</outputDirectory>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
          <execution>
            <!-- A merged jar keeps only one LICENSE file, so extract those of all libraries. -->
            <id>licences</id>
            <phase>prepare-package</phase>
            <goals><goal>unpack-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeGroupIds>io.matriarch</excludeGroupIds>
              <excludeArtifactIds>netty-tcnative-boringssl-static</excludeArtifactIds>
              <includes>META-INF/LICENSE*,META-INF/NOTICE*,META-INF/license/*</includes>
              <useSubDirectoryPerArtifact>true</useSubDirectoryPerArtifact>
              <outputDirectory>${project.build.directory}/licenses</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- A server starts a quarter faster from a single uncompressed jar than from forty jars. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <configuration combine.self="override">
          <outputFile>${project.build.directory}/merged.jar</outputFile>
          <!-- Has the module provision, with the used part of Bouncy Castle. -->
          <extraJars><extraJar>${project.basedir}/../cli/target/shaded/provision.jar</extraJar></extraJars>
          <artifactSet>
            <excludes>
              <exclude>io.matriarch:matriarch-provision</exclude>
              <exclude>org.bouncycastle</exclude>
              <exclude>io.netty:netty-tcnative-boringssl-static</exclude>
            </excludes>
          </artifactSet>
          <relocations>
            <!-- ZooKeeper's version would hide the newer one that Solr's tools need on the same class path. -->
            <relocation><pattern>org.apache.commons.cli</pattern><shadedPattern>io.matriarch.shaded.org.apache.commons.cli</shadedPattern></relocation>
            <!-- ZooKeeper does not ship these, so they must not hide the copies of a program that swaps the jar. -->
            <relocation><pattern>org.apache.commons.lang3</pattern><shadedPattern>io.matriarch.shaded.org.apache.commons.lang3</shadedPattern></relocation>
            <relocation><pattern>org.apache.commons.text</pattern><shadedPattern>io.matriarch.shaded.org.apache.commons.text</shadedPattern></relocation>
            <relocation><pattern>io.prometheus.metrics</pattern><shadedPattern>io.matriarch.shaded.io.prometheus.metrics</shadedPattern></relocation>
            <relocation><pattern>io.micrometer.prometheusmetrics</pattern><shadedPattern>io.matriarch.shaded.io.micrometer.prometheusmetrics</shadedPattern></relocation>
          </relocations>
          <filters>
            <!-- Files that several libraries contain. Licenses are shipped next to the jar, and a module descriptor would apply to the whole jar. -->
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
              </excludes>
            </filter>
            <filter>
              <!-- The classes that this module replaces. -->
              <artifact>org.apache.zookeeper:zookeeper</artifact>
              <excludes>
                <exclude>org/apache/zookeeper/cli/CliParseException.class</exclude>
                <exclude>org/apache/zookeeper/server/PurgeTxnLog*</exclude>
                <exclude>org/apache/zookeeper/server/ZooKeeperServerMain.class</exclude>
                <exclude>org/apache/zookeeper/server/embedded/ZooKeeperServerEmbeddedImpl*</exclude>
                <exclude>org/apache/zookeeper/server/quorum/QuorumPeerMain.class</exclude>
                <exclude>org/apache/zookeeper/version/VersionInfoMain.class</exclude>
              </excludes>
            </filter>
            <filter>
              <!-- Jackson 3 has the same files. -->
              <artifact>com.fasterxml.jackson.core:jackson-core</artifact>
              <excludes><exclude>META-INF/FastDoubleParser-*</exclude></excludes>
            </filter>
            <filter>
              <!-- This module has the only provider. -->
              <artifact>ch.qos.logback:logback-classic</artifact>
              <excludes><exclude>META-INF/services/org.slf4j.spi.SLF4JServiceProvider</exclude></excludes>
            </filter>
            <filter>
              <!-- The native libraries for platforms on which the scripts do not run. -->
              <artifact>org.xerial.snappy:snappy-java</artifact>
              <excludes>
                <exclude>org/xerial/snappy/native/Windows/**</exclude>
                <exclude>org/xerial/snappy/native/Linux/android-*/**</exclude>
              </excludes>
            </filter>
          </filters>
          <transformers>
            <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
            <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
              <manifestEntries>
                <Manifest-Version>1.0</Manifest-Version>
                <Created-By>Matriarch</Created-By>
                <Multi-Release>true</Multi-Release>
              </manifestEntries>
            </transformer>
          </transformers>
        </configuration>
        <executions>
          <execution>
            <id>once-more</id>
            <phase>pre-integration-test</phase>
            <goals><goal>shade</goal></goals>
            <configuration><skip>${skipTests}</skip></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- Otherwise the old version of an upgraded library would remain next to the new one. -->
            <id>anew</id>
            <phase>process-classes</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <delete dir="${project.build.directory}/libraries"/>
                <delete dir="${project.build.directory}/licenses"/>
                <delete dir="${project.build.directory}/dependency-maven-plugin-markers"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>one-jar</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <!-- Scripts and the image find the tarball with a wildcard, which must not match that of an earlier version. -->
                <delete><fileset dir="${project.build.directory}" includes="matriarch-*.tar.gz,once-more/*.tar.gz"/></delete>
                <java classname="io.matriarch.bundle.BundleJar" classpathref="maven.compile.classpath" fork="true" failonerror="true">
                  <arg file="${project.build.directory}/merged.jar"/>
                  <arg file="${project.build.directory}/matriarch.jar"/>
                </java>
                <delete file="${project.build.directory}/merged.jar"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- For TarballIT: build again from the same classes, and from license files with newer timestamps. -->
            <id>once-more</id>
            <phase>pre-integration-test</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <skip>${skipTests}</skip>
              <target>
                <touch><fileset dir="${project.build.directory}/licenses"/></touch>
                <java classname="io.matriarch.bundle.BundleJar" classpathref="maven.compile.classpath" fork="true" failonerror="true">
                  <arg file="${project.build.directory}/merged.jar"/>
                  <arg file="${project.build.directory}/matriarch.jar"/>
                </java>
                <delete file="${project.build.directory}/merged.jar"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <version>3.8.0</version>
        <configuration>
          <finalName>matriarch-${project.version}</finalName>
          <appendAssemblyId>false</appendAssemblyId>
          <attach>false</attach>
          <descriptors><descriptor>src/assembly/tarball.xml</descriptor></descriptors>
        </configuration>
        <executions>
          <execution>
            <id>tarball</id>
            <phase>package</phase>
            <goals><goal>single</goal></goals>
          </execution>
          <execution>
            <id>tarball-once-more</id>
            <phase>pre-integration-test</phase>
            <goals><goal>single</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/once-more</outputDirectory>
              <skipAssembly>${skipTests}</skipAssembly>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <argLine>@{argLine} ${test.jvm.compiler} ${test.jvm.memory}</argLine>
          <statelessTestsetInfoReporter><disable>${matriarch.test.quiet}</disable></statelessTestsetInfoReporter>
          <systemPropertyVariables><matriarch.test.quiet>${matriarch.test.quiet}</matriarch.test.quiet></systemPropertyVariables>
        </configuration>
        <executions>
          <execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>publish</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <configuration><projectType>application</projectType></configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
