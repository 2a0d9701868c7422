services:
  plain:
    image: nginx
    platform: linux/amd64
    network_mode: host
    healthcheck: {disable: true}
  tuned:
    image: alpine
    entrypoint: sleep 1000
    init: true
    user: nobody
    working_dir: /tmp
    tty: true
    stdin_open: true
    read_only: true
    cap_add: [SYS_TIME, net_admin, CAP_SYS_NICE]
    extra_hosts: ["printer:10.1.1.1", "host.docker.internal:host-gateway"]
    mem_limit: 32m
    stop_signal: SIGINT
    logging: {driver: json-file, options: {max-size: 1m}}
    environment: {COUNT: 3, ENABLED: true, ABSENT: , HERE: "${COMPOSE_PROJECT_NAME}"}
    configs: [{source: settings, target: /settings.txt}]
    volumes:
      - {type: volume, source: kept, target: /kept, read_only: true}
      - {type: bind, source: ., target: /project}
    networks:
      fixed: {ipv4_address: 10.77.0.9}
  custom:
    platform: linux/amd64
    build: {dockerfile: Other.dockerfile, target: first}
    command: [sleep, "1000"]
    init: true
networks:
  fixed:
    name: lab
    labels: {owner: me}
    ipam: {config: [{subnet: 10.77.0.0/24}]}
volumes:
  kept: {name: archive}
configs:
  settings: {file: steps.txt}
