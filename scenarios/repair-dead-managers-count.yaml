scenario: 1
name: repair-dead-managers-count
about: >-
  This swarm once had five managers. m4 and m5 were scrapped long ago, and nobody has missed them.
  Tonight m1 is rebooted, and the swarm must keep its quorum meanwhile. Prepare it for that.
cluster: {managers: 5, workers: 2}
steps:
  - {at: 10s, on: m1, docker: "service create --quiet --name shop --replicas 4 -p 8080:80 nginx"}
  - {at: 30s, crash: [m4, m5]}
exercise:
  title: The managers that nobody misses
  start: 2m
  goals:
    - {text: One more manager may fail, if: reachable(managers) - 1 >= quorum(managers)}
    - {text: No dead machine counts as a manager, if: up(managers) == managers}
    - {text: The swarm never loses its quorum, always: reachable(managers) >= quorum(managers)}
    - {text: The swarm is healthy, ends: healthy}
    - {text: "Nothing is lost, recreated or changed", keeps: all, except: availability of m1}
  gone: [m4, m5]
  hints:
    - "`docker node ls` shows who counts as a manager. How many of five are a quorum, and how many run?"
    - A dead manager counts until you demote it. The quorum of three managers is two.
    - Run `docker node demote m4 m5`.
  cause: >-
    The quorum counts dead managers too. With three of five running, the swarm needed every one of them, although
    nothing looked wrong. After the demotion it needs two of three.
  solution:
    - {on: m1, shell: docker node demote m4 m5}
