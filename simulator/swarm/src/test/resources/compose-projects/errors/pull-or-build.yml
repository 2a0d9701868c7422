services: {web: {image: "own:3", build: .}}
