services: {web: {image: "own:1", build: .}}
