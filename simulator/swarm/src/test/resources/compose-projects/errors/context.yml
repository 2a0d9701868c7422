services: {web: {build: nowhere}}
