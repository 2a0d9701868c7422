services:
  web:
    ports: ["9090:90", "9091:91", "9229-9231:9229-9231"]
    environment: [MODE=debug, SHOP]
    stop_grace_period: 3s
