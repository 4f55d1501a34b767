# Prometheus: list every node's admin port. See docs/operating/monitoring.md.
global:
  evaluation_interval: 15s
rule_files:
  - alerts.yml
scrape_configs:
  - job_name: flux
    scrape_interval: 5s
    static_configs:
      - targets: ["127.0.0.1:9400"]
