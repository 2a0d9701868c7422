web: {image: nginx}
