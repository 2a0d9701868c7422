services: {web: {image: "nginx:${TAG:?choose one}"}}
