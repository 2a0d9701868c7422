services: {web: {image: nginx, networks: [back]}}
