{services: {web: {image: nginx, volumes: ["data:/d"]}}, volumes: {data: {external: true}}}
