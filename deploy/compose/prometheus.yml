# Prometheus configuration for the Compose demo. For your own server, start from ../prometheus/prometheus.yml.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - ../../rules/*.rules.yml

alerting:
  alertmanagers:
    - static_configs: [{ targets: ["alertmanager:9093"] }]

scrape_configs:
  - job_name: kv-probe
    static_configs:
      - targets: ["exporter:10379"]
        # Alerts and dashboards link to the instance, and a browser on the host cannot resolve "exporter".
        labels: { instance: "localhost:10379" }

  - job_name: kv-members
    http_sd_configs: [{ url: "http://exporter:10379/sd/etcd" }]
