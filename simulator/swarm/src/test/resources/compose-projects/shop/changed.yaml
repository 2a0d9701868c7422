services:
  db:
    environment: {EXTRA: "1"}
    healthcheck: {test: exit 0}
  api:
    deploy: {replicas: 1}
