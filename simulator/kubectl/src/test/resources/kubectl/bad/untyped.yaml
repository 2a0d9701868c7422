metadata: {name: d}
