# Scrapes one closed cluster. Give each cluster a job of its own, whose name begins with "drover".
rule_files:
  - drover.rules.yml

scrape_configs:
  - job_name: drover
    scrape_interval: 15s
    # List every node, because only the coordinator reports the whole cluster. By default an agent serves its metrics on
    # loopback only: set "http" in its configuration.
    static_configs:
      - targets: [hv1.example:7480, hv2.example:7480, hv3.example:7480]
    # An open cluster needs neither of these keys.
    scheme: https
    tls_config:
      # The file of: drover certs issue prometheus --role viewer
      ca_file: prometheus.pem
      cert_file: prometheus.pem
      key_file: prometheus.pem
