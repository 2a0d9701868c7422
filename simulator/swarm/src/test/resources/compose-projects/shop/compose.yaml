version: "3.8"
x-defaults: &defaults
  restart: unless-stopped
services:
  db:
    <<: *defaults
    image: postgres:${DB_TAG:-16}
    env_file: db.env
    environment:
      POSTGRES_DB: $SHOP-db
      EMPTY: ""
      PRICE: $$5 ${UNSET}${SHOP:+set} ${UNSET:-${SHOP}}
    volumes: [data:/var/lib/postgresql/data]
    networks:
      back: {aliases: [database]}
    healthcheck:
      test: [CMD, "true"]
      interval: 1s
      retries: 2
  api:
    build:
      context: api
      args: {FLAVOUR: mint}
    command: sleep "3600"
    init: true
    depends_on:
      db: {condition: service_healthy}
    networks: [front, back]
    secrets: [token]
    deploy:
      replicas: 2
      resources: {limits: {memory: 64M, cpus: "0.5"}}
  web:
    image: nginx:alpine
    container_name: storefront
    restart: on-failure:3
    depends_on: [api]
    ports: ["8080:80", "127.0.0.1:8443:443", {target: 53, published: "5353", protocol: udp}]
    expose: [9000, 9001]
    volumes: [./conf:/etc/nginx/conf.d:ro, /cache]
    labels: [tier=front]
    networks: [front]
networks:
  front:
  back: {internal: true}
  unused:
volumes:
  data:
secrets:
  token: {file: ./db.env}
