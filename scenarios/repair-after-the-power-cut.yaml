scenario: 1
name: repair-after-the-power-cut
about: >-
  There was a short power cut. All machines run again, but the swarm has no leader. Bring back all
  three managers, and keep them in the swarm. Your colleague keeps notes in the home directory of m1.
cluster: {managers: 3, workers: 2}
steps:
  - {at: 10s, on: m1, docker: "service create --quiet --name shop --replicas 4 --constraint node.role==worker -p 8080:80 nginx"}
  - {at: 25s, on: m1, shell: docker swarm update --autolock=true > old-notes.txt}
  - {at: 30s, on: m1, shell: docker swarm unlock-key --rotate > notes.txt}
  - {at: 50s, crash: [m2, m3], for: 10s}
exercise:
  title: No leader after the power cut
  start: 90s
  goals:
    - {text: The swarm accepts changes, if: writable}
    - {text: All three managers reach each other, if: reachable(managers) == 3}
    - {text: No manager is removed from the swarm, always: managers >= 3}
    - {text: The swarm is healthy, ends: healthy}
    - {text: "Nothing is lost, recreated or changed", keeps: all, except: old-notes.txt}
  hints:
    - Ask each manager for itself. Choose m2 beside the input, and run `docker node ls` or `docker info` there.
    - A locked manager needs the swarm's present unlock key. Look at the files on m1 with `ls` and `cat`.
    - "On m2 and on m3, run `echo KEY | docker swarm unlock`, with the key from `notes.txt`."
  cause: >-
    The swarm has autolock, so its managers keep their Raft logs encrypted. After a restart, each of them waits for
    the unlock key, and does not vote. Nothing was lost. A forced new cluster fails with autolock, and would have
    taken m1 out of service too.
  solution:
    - {on: m1, shell: "key=$(grep -o 'SWMKEY.*' notes.txt)"}
    - {on: m1, shell: "for m in m2 m3; do echo $key | ssh $m docker swarm unlock; done"}
