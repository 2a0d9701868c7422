services: {web: {image: nginx, volumes: ["data:/data"]}}
