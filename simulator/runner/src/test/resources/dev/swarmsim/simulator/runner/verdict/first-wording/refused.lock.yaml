# One run, every choice made and every target found. swarmsim replay repeats it.
# hash:     7b2c8ea9a34f89b4
# events:   32
# swarmsim: 0.1.0-SNAPSHOT
# java:     25.0.3 (Eclipse Adoptium)
scenario: 1
name: refused-shrunk
about: >-
  Fails at 2s: at 2s: docker node ls: it was to be refused with "no leader", and succeeded.
cluster: {managers: 1}
steps:
  - {at: 2s, on: m1, docker: node ls, refused: no leader}
verdict: {fails: "at TIME: docker node ls: it was to be refused with \"no leader\", and succeeded"}
