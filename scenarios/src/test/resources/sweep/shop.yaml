scenario: 1
name: shop
about: A swarm runs a web service behind a proxy, which must never be without its backend.
cluster: {managers: 3, workers: 2}
steps:
  - {at: 0s, on: m1, docker: "service create --detach --no-resolve-image --name web --label load=normal --replicas 2 nginx:1.26"}
  - {at: 0s, on: m1, docker: service create --detach --no-resolve-image --name proxy --label load=normal --replicas 1 traefik}
expect:
  always:
    - {that: "running(proxy) == 0 or replicas(web) >= 2"}
