{services: {web: {image: nginx}}, networks: {default: {name: outer, external: true}}}
