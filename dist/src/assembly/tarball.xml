<?xml version="1.0" encoding="UTF-8"?>
<!-- matriarch-VERSION.tar.gz: requires only a Java runtime 25 or later. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 http://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>tarball</id>
  <formats><format>tar.gz</format></formats>
  <!-- A single top-level directory, because Ansible roles and Dockerfiles unpack with strip-components=1. -->
  <baseDirectory>matriarch-${project.version}</baseDirectory>
  <fileSets>
    <fileSet><directory>src/bin</directory><outputDirectory>bin</outputDirectory><fileMode>0755</fileMode><directoryMode>0755</directoryMode></fileSet>
    <fileSet><directory>src/libexec</directory><outputDirectory>libexec</outputDirectory><fileMode>0644</fileMode><directoryMode>0755</directoryMode></fileSet>
    <fileSet><directory>src/systemd</directory><outputDirectory>systemd</outputDirectory><fileMode>0644</fileMode><directoryMode>0755</directoryMode></fileSet>
    <fileSet><directory>../cli/src/main/resources/io/matriarch/cli/completion</directory><outputDirectory>completions</outputDirectory><fileMode>0644</fileMode><directoryMode>0755</directoryMode></fileSet>
    <fileSet><directory>src/conf</directory><outputDirectory>conf</outputDirectory><fileMode>0644</fileMode><directoryMode>0755</directoryMode></fileSet>
    <fileSet>
      <directory>..</directory><outputDirectory>.</outputDirectory><fileMode>0644</fileMode><directoryMode>0755</directoryMode>
      <includes>
        <include>LICENSE</include><include>README.md</include><include>CHANGELOG.md</include><include>docs/**</include><include>conf/zoo.cfg</include>
        <include>SECURITY.md</include><include>CONTRIBUTING.md</include>
        <include>monitoring/*.yml</include><include>monitoring/*.json</include>
        <include>examples/python/*.py</include><include>examples/go/*.go</include><include>examples/go/go.mod</include>
        <include>examples/node/*.js</include><include>examples/kubernetes/*.yaml</include>
        <include>examples/README.md</include><include>examples/last-will/*.sh</include>
        <include>examples/*/pom.xml</include><include>examples/*/src/**</include>
      </includes>
    </fileSet>
    <fileSet><directory>src/licenses</directory><outputDirectory>licenses</outputDirectory><fileMode>0644</fileMode><directoryMode>0755</directoryMode></fileSet>
    <fileSet>
      <directory>target/licenses</directory><outputDirectory>licenses</outputDirectory><fileMode>0644</fileMode><directoryMode>0755</directoryMode>
      <!-- Omit the empty directories of libraries that have no license files. -->
      <includes><include>**/LICENSE*</include><include>**/NOTICE*</include></includes>
    </fileSet>
  </fileSets>
  <files>
    <file><source>target/matriarch.jar</source><outputDirectory>lib</outputDirectory><fileMode>0644</fileMode></file>
  </files>
</assembly>
