scenario: 1
name: forced-manager-returns
about: A manager forces a cluster of its own, leaves it, and joins the others again, who need its vote at once.
cluster: {managers: 3}
steps:
  - {at: 5s, on: m2, docker: swarm join-token -q manager, as: TOKEN}
  - {at: 10s, on: m1, docker: swarm init --force-new-cluster}
  - {at: 12s, on: m1, docker: swarm leave --force}
  - {at: 60s, on: m1, docker: swarm join --token $TOKEN m2}
  - {at: 70s, on: m1, docker: node ls, shows: Leader}
