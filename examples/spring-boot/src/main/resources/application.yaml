# snippet: spring-configuration
spring:
  application:
    name: billing
matriarch:
  candidate:
    path: /elections/billing
    servers:
      - 127.0.0.1:2181
# end snippet
