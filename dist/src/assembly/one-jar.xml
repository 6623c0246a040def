<?xml version="1.0" encoding="UTF-8"?>
<!--
  One jar, and not compressed: a server starts in three quarters of the time that forty jars take. This module's classes come first and win
  over Apache's of the same name, which the client's jar brings. The last jar has its entries in the order of their names and all of one
  time, which is written without its time zone: it is the same to the byte on every build.
-->
<project default="one-jar">
  <target name="one-jar">
    <jar destfile="${build}/merged.jar" compress="false" duplicate="preserve">
      <zipfileset src="${build}/${first}"/>
      <zipgroupfileset dir="${build}/libraries" includes="*.jar"/>
    </jar>
    <java classname="io.matriarch.lambdas.LambdaJar" classpathref="maven.compile.classpath" failonerror="true">
      <arg file="${build}/merged.jar"/>
      <arg file="${build}/with-lambdas.jar"/>
    </java>
    <jar destfile="${build}/matriarch.jar" compress="false" modificationtime="01/01/2026 12:00 AM">
      <manifest>
        <attribute name="Created-By" value="Matriarch"/>
        <attribute name="Multi-Release" value="true"/>
      </manifest>
      <zipfileset src="${build}/with-lambdas.jar">
        <!-- What several libraries have by one name: licences are beside the jar, and a module descriptor would speak for all. -->
        <exclude name="**/module-info.class"/>
        <exclude name="META-INF/MANIFEST.MF"/>
        <exclude name="META-INF/INDEX.LIST"/>
        <exclude name="META-INF/*.properties"/>
        <exclude name="META-INF/LICENSE*"/>
        <exclude name="META-INF/NOTICE*"/>
        <exclude name="META-INF/license/**"/>
        <exclude name="META-INF/maven/**"/>
        <!-- ZooKeeper's tools for snapshots do without: org-xerial-snappy.properties. -->
        <exclude name="org/xerial/snappy/native/**"/>
      </zipfileset>
    </jar>
    <delete file="${build}/merged.jar"/>
    <delete file="${build}/with-lambdas.jar"/>
  </target>
</project>
