# Scrapes an ensemble from "matriarch init" and its backup. Replace the host names. Then create an identity for Prometheus:
#
#   matriarch app add prometheus --role monitor
#
# Copy client.pem and ca.pem from ensemble/apps/prometheus next to this file, and again after each "matriarch certs renew".
global:
  scrape_interval: 15s
rule_files: [alerts.yml]
scrape_configs:
  # For servers without TLS, delete scheme and tls_config. For servers with metricsProvider.className, also use the port 7000.
  - job_name: zookeeper
    scheme: https
    tls_config:
      ca_file: ca.pem
      cert_file: client.pem
      key_file: client.pem
    static_configs:
      - targets: ["a.example:8080", "b.example:8080", "c.example:8080"]

  # The alerts recognize a backup by this job name. If you have no backup, delete the job.
  - job_name: zookeeper-backup
    static_configs:
      - targets: ["backup.example:7001"]
