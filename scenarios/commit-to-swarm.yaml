scenario: 1
name: commit-to-swarm
about: >-
  Three commits go through build, test, push and service update. The first runs only where it was built
  until it is pushed. The second rolls out. The third passes its test but fails its health check, and
  Swarm rolls it back.
cluster: {managers: 1, workers: 2}
files:
  Dockerfile: |
    FROM nginx
    COPY test.sh /
    HEALTHCHECK --interval=2s CMD test -f /usr/share/nginx/html/health
    ARG COMMIT
    COPY $COMMIT/ /usr/share/nginx/html/
  test.sh: grep -q Shop /usr/share/nginx/html/index.html && echo passed
  v1/index.html: Shop, version 1
  v1/health: ok
  v2/index.html: Shop, version 2
  v2/health: ok
  v3/index.html: Shop, version 3
steps:
  - {at: 10s, on: m1, docker: "run -d --name registry -p 5000:5000 registry:2"}
  - {at: 15s, on: m1, docker: "build -t m1:5000/shop:1 --build-arg COMMIT=v1 .", shows: Successfully tagged}
  - {at: 20s, on: m1, docker: "run --rm m1:5000/shop:1 sh /test.sh", shows: passed}
  - {at: 25s, on: m1, docker: "service create --detach --name shop --mode global -p 8080:80 --update-failure-action rollback m1:5000/shop:1"}
  - {at: 35s, on: m1, docker: service ps shop, shows: No such image}
  - {at: 40s, id: push, on: m1, docker: "push m1:5000/shop:1"}
  - {at: 70s, on: m1, docker: "build -t m1:5000/shop:2 --build-arg COMMIT=v2 .", shows: Using cache}
  - {at: 75s, on: m1, docker: "run --rm m1:5000/shop:2 sh /test.sh", shows: passed}
  - {at: 80s, on: m1, docker: "push m1:5000/shop:2", shows: Layer already exists}
  - {at: 85s, id: update, on: m1, docker: "service update --quiet --image m1:5000/shop:2 shop"}
  - {at: 130s, on: m1, docker: "build -q -t m1:5000/shop:3 --build-arg COMMIT=v3 ."}
  - {at: 135s, on: m1, docker: "run --rm m1:5000/shop:3 sh /test.sh", shows: passed}
  - {at: 140s, on: m1, docker: "push -q m1:5000/shop:3"}
  - {at: 145s, on: m1, docker: "service update --quiet --image m1:5000/shop:3 shop"}
  - {at: 200s, on: m1, docker: "service inspect shop --format '{{.UpdateStatus.State}}'", shows: rollback_completed}
  - {at: 200s, on: m1, docker: "run --rm nginx curl -s w1:8080", shows: "Shop, version 2"}
expect:
  always:
    - {that: "running(shop) >= 2", from: update}
  at:
    - {time: push, that: "running(shop) == 1"}
  eventually:
    - {after: push, within: 30s, that: "running(shop) == 3"}
