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
  - {at: 20s, on: m1, docker: service create --detach --name slow --mode replicated-job --constraint node.hostname==w1 alpine}
  - {at: 20s, on: m1, docker: service create --detach --name web --replicas 2 --constraint node.role==worker nginx}
  - {at: 40s, id: loss, crash: w1}
  - {at: 3m, on: m1, docker: service ls, shows: ["1/1 (0/1 completed)"]}
  - {at: 3m, on: m1, docker: service ps slow, shows: [Complete, Running], lacks: [Shutdown]}
expect:
  eventually:
    - {after: loss, within: 40s, that: "running(web) == 2"}
