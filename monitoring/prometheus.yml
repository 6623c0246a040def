# Scrapes three servers that have metricsProvider.className set. Without that setting, use the admin port 8080 instead of 7000.
global:
  scrape_interval: 15s
rule_files: [alerts.yml]
scrape_configs:
  - job_name: zookeeper
    static_configs:
      - targets: ["a.example:7000", "b.example:7000", "c.example:7000"]
