scenario: 1
name: repair-swarm-from-backup
about: >-
  The disk of the only manager has failed. m1 has a new, empty one, and the containers on the workers
  still run. The backups are in `/root/backups` on w1. Bring the swarm back, with both of its services.
cluster: {managers: 1, workers: 2}
steps:
  - {at: 10s, on: m1, docker: "service create --quiet --name shop --replicas 2 --constraint node.role==worker -p 8080:80 nginx"}
  - at: 30s
    on: m1
    shell: |
      set -e
      ssh w1 mkdir backups
      systemctl stop docker
      tar -czf swarm-2026-03-02.tgz -C /var/lib/docker swarm
      systemctl start docker
  - {at: 70s, on: m1, docker: service create --quiet --name orders --replicas 2 --constraint node.role==worker redis}
  - at: 90s
    on: m1
    shell: |
      set -e
      systemctl stop docker
      tar -czf swarm-2026-03-09.tgz -C /var/lib/docker swarm
      systemctl start docker
      scp swarm-*.tgz w1:backups/
  - {at: 130s, replace: m1}
exercise:
  title: The only manager has lost its disk
  start: 150s
  goals:
    - {text: The swarm accepts changes, if: writable and role(m1) == manager}
    - {text: No container of `orders` is stopped or replaced; redis keeps the orders in memory, always: running(orders) == 2}
    - {text: "Both services and both workers are back as they were, and no backup is lost", keeps: all}
    - {text: The swarm is healthy, ends: healthy}
  hints:
    - A new swarm from `docker swarm init` has no services, and the workers do not know it. You need the old one's `/var/lib/docker/swarm`.
    - A worker stops every container that its manager does not know. So which backup do you need? Copy it with `scp`.
    - On m1, stop Docker with `systemctl`, remove `/var/lib/docker/swarm`, unpack the backup with `tar -xzf FILE -C /var/lib/docker`, and start Docker.
  cause: >-
    All that a swarm knows is in `/var/lib/docker/swarm` on its managers, and there was only one. A restore gives up
    every change since the backup, so the older one would have stopped the orders.
  solution:
    - {on: m1, shell: "scp w1:backups/swarm-2026-03-09.tgz ."}
    - {on: m1, shell: systemctl stop docker}
    - {on: m1, shell: rm -rf /var/lib/docker/swarm}
    - {on: m1, shell: tar -xzf swarm-2026-03-09.tgz -C /var/lib/docker}
    - {on: m1, shell: systemctl start docker}
