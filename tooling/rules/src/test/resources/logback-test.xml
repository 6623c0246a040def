<configuration>
  <!-- ArchUnit logs every imported class. -->
  <root level="OFF"/>
</configuration>
