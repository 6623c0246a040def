<?xml version="1.0" encoding="UTF-8"?>
<!--
  Without a logback.xml, a server started by zkServer.sh logs to a rolling file in logs/, or to the console if it runs in the foreground.
  To change this, copy this file to logback.xml. A running server applies changes to that file within seconds.

  If the file leaves the server without a working appender, the server warns and uses its default log. One cause is an "if" element with
  a "condition" attribute, which Logback does not support. To disable the log, set the root level to OFF.

  A file written for ZooKeeper works too, and %X{myid} prints the server id. The levels and appenders of ZooKeeper's loggers apply to
  the following Matriarch loggers. A level that you set for the Matriarch logger itself takes precedence.

    org.apache.zookeeper.server and its parents      io.matriarch
      .quorum                                        io.matriarch.election, io.matriarch.zab, io.matriarch.server.election
      .quorum.FastLeaderElection                     io.matriarch.election
      .quorum.QuorumCnxManager                       io.matriarch.server.election
      .SessionTrackerImpl                            io.matriarch.session
      .NIOServerCnxn, .NettyServerCnxn, factories    io.matriarch.session
      .persistence                                   io.matriarch.storage
      .PurgeTxnLog, .DatadirCleanupManager           io.matriarch.server.AutoPurge
      .admin                                         io.matriarch.server.admin
-->
<configuration>
  <appender name="FILE" class="ch.qos.logback.core.rolling.RollingFileAppender">
    <file>${zookeeper.log.dir:-.}/matriarch.log</file>
    <rollingPolicy class="ch.qos.logback.core.rolling.SizeAndTimeBasedRollingPolicy">
      <fileNamePattern>${zookeeper.log.dir:-.}/matriarch.%d.%i.log.gz</fileNamePattern>
      <maxFileSize>50MB</maxFileSize>
      <maxHistory>14</maxHistory>
      <totalSizeCap>1GB</totalSizeCap>
    </rollingPolicy>
    <encoder><pattern>%d{"yyyy-MM-dd'T'HH:mm:ss.SSSXXX"} %-5level %msg%n</pattern></encoder>
  </appender>

  <logger name="io.netty" level="WARN"/>

  <!-- The audit log. Enable it with audit.enable=true in zoo.cfg. -->
  <appender name="RFAAUDIT" class="ch.qos.logback.core.rolling.RollingFileAppender">
    <file>${zookeeper.log.dir:-.}/zookeeper_audit.log</file>
    <rollingPolicy class="ch.qos.logback.core.rolling.FixedWindowRollingPolicy">
      <fileNamePattern>${zookeeper.log.dir:-.}/zookeeper_audit.log.%i</fileNamePattern>
      <maxIndex>10</maxIndex>
    </rollingPolicy>
    <triggeringPolicy class="ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy">
      <maxFileSize>10MB</maxFileSize>
    </triggeringPolicy>
    <encoder><pattern>%d{ISO8601} %p %c{2}: %m%n</pattern></encoder>
  </appender>
  <logger name="org.apache.zookeeper.audit.Slf4jAuditLogger" level="INFO" additivity="false"><appender-ref ref="RFAAUDIT"/></logger>

  <!-- DEBUG also logs each connection, session and vote. -->
  <root level="INFO"><appender-ref ref="FILE"/></root>
</configuration>
