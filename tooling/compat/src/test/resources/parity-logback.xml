<!-- The clients of the parity generator lose connections all the time, and its output is a table. -->
<configuration>
  <root level="OFF"/>
</configuration>
