scenario: 1
name: stack
about: >-
  A stack file deploys networks, a secret and services with one command. Redeploying an edited file
  updates only what changed, --prune removes what is no longer in the file, and rm removes everything.
cluster: {managers: 3, workers: 4}
files:
  shop.yml: |
    version: "3.8"
    services:
      web:
        image: nginx:1
        ports: ["8080:80"]
        networks: [front, back]
        secrets: [key]
        deploy: {replicas: 4, update_config: {parallelism: 2, order: start-first}}
      db:
        image: postgres
        networks: [back]
        stop_grace_period: 1s
        deploy:
          placement: {constraints: [node.role == worker]}
      old:
        image: nginx:1
        networks: [back]
    networks: {front: , back: }
    secrets:
      key: {file: ./key.txt}
  key.txt: hush
  shop2.yml: |
    version: "3.8"
    services:
      web:
        image: nginx:2
        ports: ["8080:80"]
        networks: [front, back]
        secrets: [key]
        deploy: {replicas: 6, update_config: {parallelism: 2, order: start-first}}
      db:
        image: postgres
        networks: [back]
        stop_grace_period: 1s
        deploy:
          placement: {constraints: [node.role == worker]}
    networks: {front: , back: }
    secrets:
      key: {file: ./key.txt}
steps:
  - {at: 20s, on: m1, docker: stack deploy -c shop.yml shop,
     shows: [Creating network shop_back, Creating network shop_front, Creating secret shop_key, Creating service shop_web]}
  - {at: 40s, on: m2, docker: stack services shop, shows: ["4/4", "1/1", "*:8080->80/tcp"]}
  - {at: 40s, on: m1, docker: stack ls, shows: "shop      3"}
  - {at: 40s, on: m1, docker: stack ps shop, shows: [shop_web.4, shop_db.1, Running]}
  - {at: 40s, on: m1, docker: stack deploy -c nosuch.yml shop, refused: "open nosuch.yml: no such file or directory"}
  - {at: 60s, on: m1, docker: stack deploy --detach=false --prune -c shop2.yml shop,
     shows: [Removing service shop_old, "Updating service shop_web (id: ", "converged"]}
  - {at: 2m, on: m1, docker: stack ps --filter desired-state=running shop, shows: [shop_web.6, "nginx:2"], lacks: "nginx:1"}
  - {at: 150s, on: m1, docker: stack rm shop, shows: [Removing service shop_web, Removing secret shop_key, Removing network shop_back]}
  - {at: 170s, on: m1, docker: stack ls, lacks: shop}
  - {at: 170s, on: m1, docker: secret ls, lacks: shop}
expect:
  always:
    - {that: "running(shop_db) == 1", from: 30s, to: 149s}
    - {that: "running(shop_web) >= 4", from: 30s, to: 149s}
  at:
    - {time: 170s, that: "running(shop_web) == 0 and running(shop_db) == 0"}
