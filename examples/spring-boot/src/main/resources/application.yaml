# snippet: spring-configuration
spring:
  application:
    name: billing
matriarch:
  candidate:
    servers:
      - 127.0.0.1:2181
# end snippet
