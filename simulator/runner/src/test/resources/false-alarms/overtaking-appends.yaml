scenario: 1
name: overtaking-appends
about: A new manager fetches a long log in single entries, which overtake each other.
cluster: {managers: 3, workers: 1}
settings: {message-bytes: 1}
network: {wire: direct, model: datagram, delay: {min: 0.2ms, exp: 1ms}, duplicate: 0.1, reorder: true}
steps:
  - {at: 5s, docker: service create --detach --name loop --replicas 4 --restart-delay 1s busybox false}
  - {at: 2m, docker: node promote w1}
  - {at: 130s, on: w1, docker: service ls, shows: loop}
limits: {events: 100000}
