services: {web: {image: "own:2"}}
