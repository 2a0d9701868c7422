scenario: 1
name: join-token-rotation
about: >-
  A leaked worker token is rotated. The old token stops working, but nodes that joined with it are
  unaffected. Rotating the root certificate goes further: every node gets a new certificate and both
  tokens change.
cluster: {managers: 1, workers: 1, spare: 2}
steps:
  - {at: 20s, on: m1, docker: swarm join-token -q worker, as: OLD}
  - {at: 30s, on: m1, docker: swarm join-token --rotate worker,
     shows: Successfully rotated worker join token.}
  - {at: 40s, on: n1, docker: "swarm join --token $OLD m1:2377",
     refused: A valid join token is necessary to join this cluster}
  - {at: 60s, on: m1, docker: swarm join-token -q worker, as: NEW}
  - {at: 61s, on: n1, docker: "swarm join --token $NEW m1:2377", shows: joined a swarm as a worker}
  - {at: 80s, on: m1, docker: swarm ca --rotate --detach}
  - {at: 100s, on: m1, docker: info, shows: ["Force Rotate: 1", "Root Rotation In Progress: false"]}
  - {at: 110s, on: n2, docker: "swarm join --token $NEW m1:2377",
     refused: remote CA does not match fingerprint.}
expect:
  at:
    - {time: 79s, that: "role(n1) == worker and role(w1) == worker"}
    - {time: 2m, that: "role(n1) == worker and role(n2) == none"}
