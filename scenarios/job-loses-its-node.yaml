scenario: 1
name: job-loses-its-node
about: >-
  A job's task is not replaced when its node goes down. Jobs ignore node events, so the task stays listed
  as running with the desired state "complete", while a service's task is replaced as usual. Removing the
  node unblocks the job.
cluster: {managers: 1, workers: 2}
services:
  slow: {exits: {after: 1h, code: 0}}
steps:
  - {at: 15s, on: m1, docker: node update --availability pause w2}
  - {at: 20s, on: m1, docker: service create --detach --name slow --mode replicated-job --constraint node.role==worker alpine}
  - {at: 25s, on: m1, docker: node update --availability active w2}
  - {at: 30s, on: m1, docker: service create --detach --name web --replicas 2 --constraint node.role==worker nginx}
  - {at: 40s, id: loss, crash: w1}
  - {at: 3m, on: m1, docker: service ls, shows: ["1/1 (0/1 completed)"]}
  - {at: 3m, on: m1, docker: service ps slow, shows: [Complete, Running], lacks: [Shutdown]}
  - {at: 3m10s, id: removal, on: m1, docker: node rm w1}
expect:
  always:
    - {from: loss, to: 3m, that: "running(slow) == 0"}
  settles:
    - {after: loss, within: 40s, that: "node(w1) != ready and running(web on w2) == 2"}
    - {after: removal, within: 30s, that: "running(slow on w2) == 1"}
