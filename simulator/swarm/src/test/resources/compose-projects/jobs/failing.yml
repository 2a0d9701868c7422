name: batch
services:
  broken:
    image: alpine
    command: "false"
  after:
    image: alpine
    depends_on:
      broken: {condition: service_completed_successfully}
  sick:
    image: nginx
    healthcheck: {test: "false", interval: 1s, retries: 1}
  visitor:
    image: alpine
    depends_on:
      sick: {condition: service_healthy}
  plain:
    image: nginx
  impatient:
    image: alpine
    depends_on:
      plain: {condition: service_healthy}
