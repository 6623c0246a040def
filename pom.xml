<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd" child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.matriarch</groupId>
  <artifactId>matriarch</artifactId>
  <version>0.4.0</version>
  <packaging>pom</packaging>
  <name>Matriarch</name>
  <description>Leader election and coordination, drop-in compatible with ZooKeeper</description>
  <url>${matriarch.url}</url>
  <inceptionYear>2026</inceptionYear>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>
  <developers>
    <developer><name>${matriarch.maintainer.name}</name><email>${matriarch.maintainer.email}</email></developer>
  </developers>
  <scm child.scm.connection.inherit.append.path="false" child.scm.developerConnection.inherit.append.path="false" child.scm.url.inherit.append.path="false">
    <connection>scm:git:${matriarch.repository}</connection>
    <developerConnection>scm:git:${matriarch.repository}</developerConnection>
    <url>${matriarch.repository}</url>
    <tag>${matriarch.commit}</tag>
  </scm>

  <!-- In dependency order. -->
  <modules>
    <module>tooling/junit</module>
    <module>tooling/rules</module>
    <module>wire</module>
    <module>keys</module>
    <module>tooling/harness</module>
    <module>core</module>
    <module>storage</module>
    <module>sim</module>
    <module>server</module>
    <module>candidate</module>
    <module>testkit</module>
    <module>spring-boot</module>
    <module>tooling/bundle</module>
    <module>tooling/check</module>
    <module>logging</module>
    <module>admin-client</module>
    <module>backup</module>
    <module>console</module>
    <module>provision</module>
    <module>supervisor</module>
    <module>cli</module>
    <module>tooling/compat</module>
    <module>tooling/bench</module>
    <module>tooling/bench/jmh</module>
    <module>dist</module>
    <module>dist/debian</module>
    <module>dist/kubernetes</module>
    <!-- The published artifacts that differ from the modules above. -->
    <module>tooling/publish/server</module>
    <module>tooling/publish/testkit</module>
    <module>tooling/publish/bom</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- Time limit in seconds for the unit tests of one module, because some hangs cannot be interrupted. -->
    <surefire.timeout>1200</surefire.timeout>
    <!-- Failsafe itself ignores -DskipTests. -->
    <skipTests>false</skipTests>
    <skipITs>${skipTests}</skipITs>
    <!-- For agents of other plugins; empty unless -Pcoverage. -->
    <argLine/>
    <!-- Options of the test JVMs, which a module can override. The JVMs are too short-lived to repay the optimizing compiler (C2). -->
    <test.jvm.compiler>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m</test.jvm.compiler>
    <test.jvm.memory>-XX:+UseSerialGC -Xmx2g</test.jvm.memory>
    <test.jvm.options/>
    <test.perCpu>1</test.perCpu>
    <!-- The JUnit tags that run in the phases test and integration-test; see "Tiers" in docs/internals/testing.md. -->
    <test.tags.first>!release &amp; (smoke | !verify)</test.tags.first>
    <test.tags.second>!release &amp; !smoke &amp; verify</test.tags.second>
    <test.phase.first>test</test.phase.first>
    <test.phase.second>integration-test</test.phase.second>
    <!-- For executions that run tests on another class path. -->
    <test.phase.variants>integration-test</test.phase.variants>
    <!-- What one test method of the first tier may allocate; see WorkBudget. -->
    <matriarch.test.budgetMegabytes>512</matriarch.test.budgetMegabytes>
    <!-- Whether the output of passing tests goes to a file; see ConsoleListener. -->
    <matriarch.test.quiet>true</matriarch.test.quiet>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <!-- Metadata of the published POMs. The project has no public address, so bin/release supplies the real values. -->
    <matriarch.url>pkg:maven/io.matriarch/matriarch</matriarch.url>
    <matriarch.repository>.</matriarch.repository>
    <matriarch.commit>HEAD</matriarch.commit>
    <matriarch.maintainer.name>The Matriarch developers</matriarch.maintainer.name>
    <matriarch.maintainer.email/>
    <!-- Each module whose Javadoc is published sets this to false. -->
    <maven.javadoc.skip>true</maven.javadoc.skip>

    <netty.version>4.2.22.Final</netty.version>
    <picocli.version>4.7.7</picocli.version>
    <jline.version>4.7.1</jline.version>
    <diffutils.version>4.18</diffutils.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <jackson.version>3.3.1</jackson.version>
    <!-- For ZooKeeper's classes and for the published libraries, whose users supply Jackson 2 for service discovery. -->
    <jackson2.version>2.23.1</jackson2.version>
    <!-- The client that Matriarch's libraries and tools use. docs/internals/zookeeper-releases.md says why it is not 3.10.0. -->
    <zookeeper.version>3.9.7</zookeeper.version>
    <!-- The server that benchmarks and differential tests compare with. -Pmatrix tests the other releases. -->
    <zookeeper.reference.version>3.9.5</zookeeper.reference.version>
    <!-- The newest release in tooling/harness/zookeeper/matrix.properties. The server's tests read its jar. -->
    <zookeeper.newest.version>3.10.0</zookeeper.newest.version>
    <snappy.version>1.1.10.13</snappy.version>
    <dropwizard.version>4.2.40</dropwizard.version>
    <kerby.version>2.1.2</kerby.version>
    <curator.version>5.9.0</curator.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <micrometer.version>1.18.1</micrometer.version>
    <!-- The version of the Prometheus client that Micrometer's registry uses. -->
    <prometheus.version>1.10.0</prometheus.version>
    <spring-boot.former>3.5.16</spring-boot.former>
    <spring-boot.current>4.2.1</spring-boot.current>
    <!-- The versions that go with those of Spring Boot. -->
    <spring.former>6.2.19</spring.former>
    <spring.current>7.1.1</spring.current>
    <spring-kafka.former>3.3.16</spring-kafka.former>
    <spring-kafka.current>4.2.1</spring-kafka.current>
    <spring-amqp.former>3.2.12</spring-amqp.former>
    <spring-amqp.current>4.2.1</spring-amqp.current>
    <kafka.former>3.9.2</kafka.former>
    <kafka.current>4.4.0</kafka.current>
    <hikari.version>7.1.0</hikari.version>
    <postgresql.version>42.7.15</postgresql.version>
    <mariadb.version>4.0.0</mariadb.version>
    <activemq.version>6.4.1</activemq.version>
    <jakarta-jms.version>3.1.0</jakarta-jms.version>
    <jakarta-servlet.version>6.1.0</jakarta-servlet.version>
    <shedlock.version>7.6.0</shedlock.version>
    <commons-io.version>2.22.0</commons-io.version>
    <commons-text.version>1.15.0</commons-text.version>
    <commons-statistics.version>1.2</commons-statistics.version>
    <commons-cli.version>1.5.0</commons-cli.version>
    <commons-compress.version>1.28.0</commons-compress.version>
    <kubernetes-client.version>27.0.1</kubernetes-client.version>
    <snakeyaml.version>2.7</snakeyaml.version>
    <asm.version>9.11.1</asm.version>
    <jmh.version>1.37</jmh.version>
    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <bytebuddy.version>1.18.18</bytebuddy.version>
    <archunit.version>1.5.1</archunit.version>
    <awaitility.version>4.4.1</awaitility.version>
    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <palantir.version>2.103.0</palantir.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-wire</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-keys</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-storage</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-sim</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-server-classes</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-server</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-candidate</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-testkit-classes</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-testkit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-harness</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-junit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-bundle</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-logging</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-admin-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-admin-client</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-backup</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-backup</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-console</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-provision</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-supervisor</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.matriarch</groupId><artifactId>matriarch-cli</artifactId><version>${project.version}</version></dependency>

      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>1.0.1</version></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>tools.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson2.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><version>${commons-io.version}</version></dependency>
      <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId><version>${hikari.version}</version></dependency>
      <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>${postgresql.version}</version></dependency>
      <dependency><groupId>org.mariadb.jdbc</groupId><artifactId>mariadb-java-client</artifactId><version>${mariadb.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.jline</groupId><artifactId>jline-reader</artifactId><version>${jline.version}</version></dependency>
      <dependency><groupId>org.jline</groupId><artifactId>jline-terminal-ffm</artifactId><version>${jline.version}</version></dependency>
      <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId><version>${diffutils.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency>
        <groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>${zookeeper.version}</version>
      </dependency>
      <dependency><groupId>org.apache.curator</groupId><artifactId>curator-recipes</artifactId><version>${curator.version}</version></dependency>
      <dependency><groupId>org.apache.curator</groupId><artifactId>curator-x-discovery</artifactId><version>${curator.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>net.bytebuddy</groupId><artifactId>byte-buddy</artifactId><version>${bytebuddy.version}</version></dependency>
      <dependency><groupId>net.bytebuddy</groupId><artifactId>byte-buddy-agent</artifactId><version>${bytebuddy.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version></dependency>
      <dependency>
        <groupId>org.apache.kerby</groupId><artifactId>kerb-simplekdc</artifactId><version>${kerby.version}</version>
        <exclusions>
          <exclusion><groupId>org.jline</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>org.jboss.xnio</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>com.jcraft</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-site-plugin</artifactId><version>3.22.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <environmentVariables><XDG_CONFIG_HOME>${project.build.directory}/config</XDG_CONFIG_HOME></environmentVariables>
            <excludedEnvironmentVariables>MATRIARCH_CONTEXT</excludedEnvironmentVariables>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <showWarnings>true</showWarnings>
            <parameters>true</parameters>
            <!-- String concatenation by invokedynamic generates classes at run time, which slows startup. -->
            <compilerArgs><arg>-XDstringConcat=inline</arg></compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <trimStackTrace>false</trimStackTrace>
            <argLine>@{argLine} -ea ${test.jvm.compiler} ${test.jvm.memory} ${test.jvm.options}</argLine>
            <statelessTestsetInfoReporter><disable>${matriarch.test.quiet}</disable></statelessTestsetInfoReporter>
            <environmentVariables>
              <!-- Tests must not reach the ensemble of the developer's context. -->
              <XDG_CONFIG_HOME>${project.build.directory}/config</XDG_CONFIG_HOME>
            </environmentVariables>
            <excludedEnvironmentVariables>MATRIARCH_CONTEXT</excludedEnvironmentVariables>
            <systemPropertyVariables>
              <junit.jupiter.extensions.autodetection.enabled>true</junit.jupiter.extensions.autodetection.enabled>
              <matriarch.test.budgetMegabytes>${matriarch.test.budgetMegabytes}</matriarch.test.budgetMegabytes>
              <matriarch.test.quiet>${matriarch.test.quiet}</matriarch.test.quiet>
            </systemPropertyVariables>
          </configuration>
          <executions>
            <execution>
              <id>default-test</id>
              <phase>${test.phase.first}</phase>
              <configuration>
                <groups>${test.tags.first}</groups>
                <!-- These tests do not wait, and each further JVM would load and compile the same classes again. -->
                <forkCount>1</forkCount>
              </configuration>
            </execution>
            <execution>
              <id>second-tier</id>
              <phase>${test.phase.second}</phase>
              <goals><goal>test</goal></goals>
              <configuration>
                <groups>${test.tags.second}</groups>
                <!-- A class can have tests in both tiers. -->
                <reportNameSuffix>second-tier</reportNameSuffix>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <!-- Runs Maven on a project that must not inherit from this one. -->
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-invoker-plugin</artifactId>
          <version>3.11.0</version>
          <configuration>
            <cloneProjectsTo>${project.build.directory}/invoked</cloneProjectsTo>
            <cloneClean>true</cloneClean>
            <pomIncludes><pomInclude>pom.xml</pomInclude></pomIncludes>
            <streamLogsOnFailures>true</streamLogsOnFailures>
          </configuration>
        </plugin>
        <plugin>
          <!-- For modules whose tests mostly wait: sets test.parallelism to the module's test.perCpu times the CPUs, from 1 to 8. -->
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>build-helper-maven-plugin</artifactId>
          <version>3.9.1</version>
          <executions>
            <execution>
              <id>count-cpus</id>
              <phase>process-test-classes</phase>
              <goals><goal>cpu-count</goal></goals>
              <configuration><cpuCount>test.capacity</cpuCount><factor>${test.perCpu}</factor></configuration>
            </execution>
            <execution>
              <id>limit-parallelism</id>
              <phase>process-test-classes</phase>
              <goals><goal>regex-property</goal></goals>
              <configuration>
                <name>test.parallelism</name>
                <value>${test.capacity}</value>
                <regex>^(9|\d\d+)$</regex>
                <replacement>8</replacement>
                <failIfNoMatch>false</failIfNoMatch>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <!-- Shared by tooling/publish/server and tooling/publish/testkit, which must relocate alike. -->
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.2</version>
          <configuration>
            <relocations>
              <relocation><pattern>io.netty</pattern><shadedPattern>io.matriarch.shaded.io.netty</shadedPattern></relocation>
            </relocations>
            <filters>
              <filter>
                <artifact>*:*</artifact>
                <excludes>
                  <exclude>META-INF/MANIFEST.MF</exclude>
                  <exclude>META-INF/INDEX.LIST</exclude>
                  <exclude>META-INF/io.netty.versions.properties</exclude>
                  <exclude>META-INF/native-image/**</exclude>
                  <exclude>META-INF/versions/*/module-info.class</exclude>
                  <exclude>module-info.class</exclude>
                </excludes>
              </filter>
              <!-- The shaded module has its own copy. -->
              <filter><artifact>io.matriarch:*-classes</artifact><excludes><exclude>META-INF/LICENSE</exclude></excludes></filter>
            </filters>
          </configuration>
          <executions>
            <execution><phase>package</phase><goals><goal>shade</goal></goals></execution>
          </executions>
        </plugin>
        <plugin>
          <!-- Installed POMs have resolved versions and no parent. -->
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>flatten-maven-plugin</artifactId>
          <version>1.10.2</version>
          <configuration>
            <flattenMode>oss</flattenMode>
            <outputDirectory>${project.build.directory}</outputDirectory>
            <flattenedPomFilename>flattened-pom.xml</flattenedPomFilename>
          </configuration>
          <executions>
            <execution><id>flatten</id><phase>prepare-package</phase><goals><goal>flatten</goal></goals></execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <java>
              <includes><include>src/*/java/**/*.java</include></includes>
              <!-- The formatter also removes unused imports. -->
              <palantirJavaFormat><version>${palantir.version}</version></palantirJavaFormat>
              <trimTrailingWhitespace/>
              <endWithNewline/>
            </java>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <resource>
        <directory>${maven.multiModuleProjectDirectory}</directory><includes><include>LICENSE</include></includes><targetPath>META-INF</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin><groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId></plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <inherited>false</inherited>
        <executions>
          <execution>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireJavaVersion><version>${maven.compiler.release}</version></requireJavaVersion>
                <requireMavenVersion><version>3.10</version></requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Also builds source jars, Javadoc jars and SBOMs. bin/release signs and uploads them; see docs/internals/releasing.md. -->
      <id>publish</id>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <!-- For the modules that embed other projects' classes. Writes target/bom.json. -->
              <groupId>org.cyclonedx</groupId>
              <artifactId>cyclonedx-maven-plugin</artifactId>
              <version>2.9.3</version>
              <configuration>
                <outputFormat>json</outputFormat>
                <includeProvidedScope>false</includeProvidedScope>
                <skipNotDeployed>false</skipNotDeployed>
                <skipAttach>true</skipAttach>
              </configuration>
              <executions><execution><id>sbom</id><phase>prepare-package</phase><goals><goal>makeBom</goal></goals></execution></executions>
            </plugin>
          </plugins>
        </pluginManagement>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.5.0</version>
            <executions><execution><id>sources</id><goals><goal>jar-no-fork</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <configuration>
              <doclint>all,-missing</doclint>
              <!-- Only the supported API. The server packages listed here are implementation details that predate server.internal. -->
              <excludePackageNames>
                *.internal,*.internal.*,
                *.server.admin,*.server.client,*.server.election,*.server.history,*.server.http,*.server.jmx,
                *.server.journal,*.server.json,*.server.link,*.server.metrics,*.server.quorum,*.server.rehearsal,*.server.sasl,
                *.server.tls,*.server.waiting
              </excludePackageNames>
              <notimestamp>true</notimestamp>
              <detectJavaApiLink>false</detectJavaApiLink>
              <!-- Links to other modules would point to Javadoc below the project's URL, which a release does not upload. -->
              <detectOfflineLinks>false</detectOfflineLinks>
              <quiet>true</quiet>
            </configuration>
            <executions><execution><id>javadoc</id><goals><goal>jar</goal></goals></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Checks the formatting in mvn verify. The other static checks are tests of tooling/rules. -->
      <id>format</id>
      <activation><property><name>!matriarch.quick</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution>
                <phase>pre-integration-test</phase>
                <goals><goal>check</goal></goals>
                <configuration><skip>${skipTests}</skip></configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- mvn verify -Prelease-tier runs the tests with @ReleaseTier in place of the other tiers. -->
      <id>release-tier</id>
      <properties>
        <test.phase.first>none</test.phase.first>
        <test.phase.variants>none</test.phase.variants>
        <test.tags.second>release</test.tags.second>
        <skipITs>true</skipITs>
      </properties>
    </profile>
    <profile>
      <!-- Tests that -Dtest selects run in the phase test whatever their tier, and print their output. -->
      <id>selected-tests</id>
      <activation><property><name>test</name></property></activation>
      <properties>
        <test.phase.first>none</test.phase.first>
        <test.phase.second>test</test.phase.second>
        <test.phase.variants>test</test.phase.variants>
        <test.tags.second/>
        <matriarch.test.budgetMegabytes/>
        <matriarch.test.quiet>false</matriarch.test.quiet>
      </properties>
    </profile>
    <profile>
      <!-- Fuzz tests that run for minutes cover more inputs with the optimizing compiler. -->
      <id>long-tests</id>
      <activation><property><name>matriarch.minutes</name></property></activation>
      <properties><test.jvm.compiler/></properties>
    </profile>
    <profile>
      <!-- Writes a coverage report to each module's target/site/jacoco/index.html. -->
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>0.8.16</version>
            <executions>
              <execution><goals><goal>prepare-agent</goal></goals></execution>
              <execution><id>report</id><phase>verify</phase><goals><goal>report</goal></goals></execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
