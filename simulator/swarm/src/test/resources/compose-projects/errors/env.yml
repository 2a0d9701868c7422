services: {web: {image: nginx, env_file: none.env}}
