# Service discovery of a served swarm, for prometheus.sh.
scrape_configs:
  - job_name: nodes
    dockerswarm_sd_configs: [{host: "tcp://127.0.0.1:MANAGER", role: nodes, refresh_interval: 2s}]
  - job_name: services
    dockerswarm_sd_configs: [{host: "tcp://127.0.0.1:MANAGER", role: services, refresh_interval: 2s}]
  - job_name: tasks
    dockerswarm_sd_configs: [{host: "tcp://127.0.0.1:MANAGER", role: tasks, refresh_interval: 2s}]
  - job_name: containers
    docker_sd_configs: [{host: "tcp://127.0.0.1:MANAGER", refresh_interval: 2s}]
