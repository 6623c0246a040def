# snippet: spring-security
matriarch:
  candidate:
    path: /elections/billing
    servers: zk1:2281,zk2:2281,zk3:2281
    auth:
      credentials: billing:${ZOOKEEPER_PASSWORD}
    acl:
      - auth::cdrwa
    ssl:
      trust-store: /etc/billing/trust.p12
      trust-store-password: ${TRUST_STORE_PASSWORD}
# end snippet
