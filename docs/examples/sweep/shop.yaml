scenario: 1
name: shop
cluster: {orchestrator: kubernetes, control-planes: 3, workers: 2}
