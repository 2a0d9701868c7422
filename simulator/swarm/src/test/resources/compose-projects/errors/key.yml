services: {web: {image: nginx, imgae: x}}
