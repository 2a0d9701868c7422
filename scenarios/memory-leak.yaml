scenario: 1
name: memory-leak
about: >-
  A container leaks memory until it is killed with exit code 137. Starting at 20 MiB and leaking 5 MiB a
  second, it reaches its 64 MiB limit after 9 seconds. Swarm replaces it 5 seconds later, and the cycle
  repeats forever. With a generous limit the same image outlasts the run, but a higher limit only delays
  the kill.
cluster: {managers: 1, workers: 2}
images:
  leaky: {memory: {starts: 20m, grows: 5m, every: 1s}}
steps:
  - {at: 20s, on: m1, docker: service create --detach --name small --limit-memory 64m leaky}
  - {at: 20s, on: m1, docker: service create --detach --name large --limit-memory 4g leaky}
  - {at: 80s, on: m1, docker: service ps --no-trunc small, shows: [Failed, "task: non-zero exit (137)"]}
  - {at: 80s, on: m1, docker: service ps --no-trunc large, lacks: Failed}
expect:
  always:
    - {that: "running(large) == 1", from: 25s, to: 80s}
  at:
    - {time: 25s, that: "running(small) == 1"}
    - {time: 33s, that: "running(small) == 0"}
    - {time: 40s, that: "running(small) == 1"}
