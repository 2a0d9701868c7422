services: {web: {image: nginx, secrets: [token]}}
