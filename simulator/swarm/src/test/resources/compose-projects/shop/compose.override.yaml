services:
  web:
    ports: ["9090:90"]
    environment: [MODE=debug, SHOP]
    stop_grace_period: 3s
