<configuration>
  <appender name="OUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS,UTC} %-5level %logger{20} - %msg%n%ex{3}</pattern></encoder>
  </appender>
  <root level="WARN"><appender-ref ref="OUT"/></root>
  <logger name="io.matriarch" level="INFO"/>
  <logger name="org.apache.zookeeper" level="ERROR"/>
</configuration>
