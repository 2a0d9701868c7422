services: {a: {image: nginx, depends_on: [b]}, b: {image: nginx, depends_on: [a]}}
