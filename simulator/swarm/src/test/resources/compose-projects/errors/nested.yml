services: {web: {image: nginx, healthcheck: {every: 1s}}}
