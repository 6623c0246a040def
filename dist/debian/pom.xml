<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.matriarch</groupId>
    <artifactId>matriarch</artifactId>
    <version>0.4.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>matriarch-debian</artifactId>
  <name>Matriarch :: debian</name>
  <description>The Debian and Ubuntu package, which replaces Debian's zookeeper and zookeeperd packages</description>
  <!-- The URL would become the package's Homepage field, which must be a web page. -->
  <url/>

  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <tarball>${project.basedir}/../target/matriarch-${project.version}.tar.gz</tarball>
    <deb>${project.build.directory}/matriarch_${project.version}_all.deb</deb>
  </properties>

  <dependencies>
    <!-- Declared only for the build order. -->
    <dependency>
      <groupId>io.matriarch</groupId><artifactId>matriarch-dist</artifactId><version>${project.version}</version><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>${commons-compress.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-junit</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>packed-files</id>
            <phase>prepare-package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <!-- The package of an earlier version would match the wildcards in scripts and in the manual. -->
                <delete><fileset dir="${project.build.directory}" includes="matriarch_*.deb"/></delete>
                <copy file="files/changelog" tofile="${project.build.directory}/changelog" overwrite="true">
                  <filterset><filter token="version" value="${project.version}"/></filterset>
                </copy>
                <copy file="files/matriarch.1" todir="${project.build.directory}" overwrite="true"/>
                <java classname="io.matriarch.debian.PackedManual" classpath="${project.build.outputDirectory}" fork="true" failonerror="true">
                  <arg file="${project.build.directory}/changelog"/>
                  <arg file="${project.build.directory}/matriarch.1"/>
                </java>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Pure Java, so any machine that builds the tarball can build the package. -->
        <groupId>org.vafer</groupId>
        <artifactId>jdeb</artifactId>
        <version>1.15</version>
        <executions>
          <execution>
            <id>deb</id>
            <phase>package</phase>
            <goals><goal>jdeb</goal></goals>
            <configuration>
              <deb>${deb}</deb>
              <controlDir>${project.basedir}/control</controlDir>
              <attach>false</attach>
              <dataSet>
                <data>
                  <type>archive</type><src>${tarball}</src>
                  <includes>*/bin/**,*/lib/**,*/libexec/**,*/monitoring/**</includes>
                  <mapper><type>perm</type><strip>1</strip><prefix>/usr/share/matriarch</prefix></mapper>
                </data>
                <data>
                  <type>archive</type><src>${tarball}</src>
                  <includes>*/licenses/**,*/docs/**,*/README.md,*/CHANGELOG.md,*/SECURITY.md,*/CONTRIBUTING.md,*/LICENSE,*/conf/**,*/examples/**</includes>
                  <mapper><type>perm</type><strip>1</strip><prefix>/usr/share/doc/matriarch</prefix></mapper>
                </data>
                <data><type>file</type><src>files/copyright</src><dst>/usr/share/doc/matriarch/copyright</dst></data>
                <data><type>file</type><src>${project.build.directory}/changelog.gz</src><dst>/usr/share/doc/matriarch/changelog.gz</dst></data>
                <data><type>file</type><src>${project.build.directory}/matriarch.1.gz</src><dst>/usr/share/man/man1/matriarch.1.gz</dst></data>
                <data><type>file</type><src>../../cli/src/main/resources/io/matriarch/cli/completion/matriarch.bash</src><dst>/usr/share/bash-completion/completions/matriarch</dst></data>
                <data><type>file</type><src>../../cli/src/main/resources/io/matriarch/cli/completion/matriarch.zsh</src><dst>/usr/share/zsh/vendor-completions/_matriarch</dst></data>
                <data><type>file</type><src>../../cli/src/main/resources/io/matriarch/cli/completion/matriarch.fish</src><dst>/usr/share/fish/vendor_completions.d/matriarch.fish</dst></data>
                <data><type>file</type><src>files/zoo.cfg</src><dst>/usr/share/matriarch/zoo.cfg</dst></data>
                <data><type>file</type><src>../src/systemd/matriarch.service</src><dst>/lib/systemd/system/matriarch.service</dst></data>
                <data><type>file</type><src>files/matriarch-witness.service</src><dst>/lib/systemd/system/matriarch-witness.service</dst></data>
                <data><type>file</type><src>../src/systemd/matriarch-backup.service</src><dst>/lib/systemd/system/matriarch-backup.service</dst></data>
                <data>
                  <type>file</type><src>files/matriarch</src><dst>/usr/bin/matriarch</dst>
                  <mapper><type>perm</type><filemode>755</filemode></mapper>
                </data>
                <data>
                  <type>file</type><src>files/matriarch-mounts</src><dst>/lib/systemd/system-generators/matriarch-mounts</dst>
                  <mapper><type>perm</type><filemode>755</filemode></mapper>
                </data>
                <!-- The paths at which other software expects the files of Debian's zookeeper packages. -->
                <data><type>link</type><symlink>true</symlink><linkName>/lib/systemd/system/zookeeper.service</linkName><linkTarget>matriarch.service</linkTarget></data>
                <data><type>link</type><symlink>true</symlink><linkName>/usr/share/zookeeper/bin</linkName><linkTarget>../matriarch/bin</linkTarget></data>
                <data><type>link</type><symlink>true</symlink><linkName>/usr/share/matriarch/conf</linkName><linkTarget>/etc/zookeeper/conf</linkTarget></data>
              </dataSet>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration><systemPropertyVariables><deb>${deb}</deb></systemPropertyVariables></configuration>
        <executions>
          <execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
