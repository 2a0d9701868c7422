# The stack "shop", as it is deployed in shop.swarm.
version: "3.9"
services:
  web:
    image: nginx:1.27
    ports: ["80:80"]
    networks: [front]
    deploy:
      replicas: 6
      placement:
        constraints: [node.role==worker]
        preferences: [{spread: node.labels.zone}]
      resources: {reservations: {cpus: "0.5", memory: 512M}}
      update_config: {parallelism: 2, delay: 10s, failure_action: rollback}
  api:
    image: registry.example.com/shop/api:2.4
    environment:
      DATABASE_URL: postgres://shop@db/shop
      LOG_LEVEL: info
    networks: [front, back]
    secrets: [db_password]
    deploy:
      replicas: 6
      labels: {team: checkout}
      placement:
        constraints: [node.role==worker]
        preferences: [{spread: node.labels.zone}]
      resources: {reservations: {cpus: "1", memory: 2G}}
      update_config: {order: start-first}
  search:
    image: registry.example.com/shop/search:1.9
    networks: [back]
    deploy:
      replicas: 2
      placement:
        constraints: [node.role==worker, node.labels.zone==b]
        max_replicas_per_node: 1
      resources: {reservations: {cpus: "1", memory: 4G}}
  cache:
    image: redis:7
    networks: [back]
    deploy:
      placement: {constraints: [node.role==worker]}
      resources: {reservations: {memory: 1G}}
  db:
    image: postgres:16
    environment:
      POSTGRES_PASSWORD_FILE: /run/secrets/db_password
    networks: [back]
    secrets: [db_password]
    volumes: ["data:/var/lib/postgresql/data"]
    deploy:
      placement: {constraints: [node.labels.disk==ssd]}
      resources: {reservations: {cpus: "2", memory: 4G}}
  agent:
    image: prom/node-exporter:v1.8.2
    networks: [back]
    deploy:
      mode: global
      resources: {reservations: {memory: 128M}}
networks:
  front:
  back:
volumes:
  data:
secrets:
  db_password: {external: true}
