services: {web: {restart: always}}
