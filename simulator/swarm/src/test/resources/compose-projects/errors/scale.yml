services: {web: {image: nginx, container_name: one, scale: 2}}
