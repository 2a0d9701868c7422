lesson: 1
name: commit-to-swarm
title: From a commit to the swarm
about: Build, test, push, update, and survive a bad version.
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
setup:
  - wait: 5s
  - {on: m1, docker: "run -d --name registry -p 5000:5000 registry:2"}
steps:
  - title: Build and test
    say: >-
      You are the build pipeline, on m1. The directories v1, v2 and v3 stand for three commits of a website.
      Images here are models: only a small shell runs in them.
    task: Build the first commit, and run its test in the image.
    do:
      - file: Dockerfile
      - {on: m1, docker: "build -q -t m1:5000/shop:1 --build-arg COMMIT=v1 ."}
      - {on: m1, docker: "run --rm m1:5000/shop:1 sh /test.sh", shows: passed}
    why: The test ran in the very image that will be deployed. Its name starts with the address of a registry, which runs on m1.
  - title: Deploy
    ask: You create a global service from the image. On how many of the three nodes does it start?
    options:
      - All three; the manager sends the image with the task
      - {text: Only on m1, if: running(shop) == 1 and running(shop on m1) == 1, shows: No such image}
      - None
    task: Create the service.
    do: {on: m1, docker: "service create --detach --name shop --mode global -p 8080:80 --update-failure-action rollback m1:5000/shop:1"}
    then:
      - wait: 4s
      - {on: m1, docker: "service ps shop --no-trunc --filter desired-state=shutdown --format '{{.Node}} {{.Error}}'"}
      - show: swarm
    why: A build stores the image on one machine. A task has only the image's name, and each node pulls it by itself.
  - title: Push
    ask: You push the image to the registry. What else do the workers need?
    options:
      - {text: Nothing, if: running(shop) == 3}
      - A `docker pull` on each of them
      - A forced update of the service
    task: On m1, push `m1:5000/shop:1`.
    do: {on: m1, docker: "push m1:5000/shop:1"}
    goal: running(shop) > 1
    then:
      - wait: 20s
      - show: swarm
    why: Swarm kept replacing the rejected tasks, and the next ones found the image.
  - title: The next commit
    say: The second commit changes only `index.html`.
    ask: What does the push upload?
    options:
      - The whole image again
      - {text: Only the changed layer, shows: [Layer already exists, ": Pushed", "Shop, version 2"]}
      - Only the changed lines
    task: Build, test, push and update.
    do:
      - {on: m1, docker: "build -q -t m1:5000/shop:2 --build-arg COMMIT=v2 ."}
      - {on: m1, docker: "run --rm m1:5000/shop:2 sh /test.sh", shows: passed}
      - {on: m1, docker: "push m1:5000/shop:2"}
      - {on: m1, docker: "service update --quiet --image m1:5000/shop:2 shop"}
      - {on: m1, docker: "run --rm nginx curl -s w1:8080"}
    why: Both versions share the layers of nginx and of the test. Put what changes most often last in a Dockerfile.
  - title: A bad commit
    say: The third commit deletes the file that the health check needs. The test does not look at it, and passes.
    ask: What do visitors get after the update?
    options:
      - Version 3
      - Errors, until an operator steps in
      - {text: Version 2, if: running(shop) == 3, shows: [rollback_completed, "Shop, version 2"]}
    task: Run the pipeline again.
    do:
      - {on: m1, docker: "build -q -t m1:5000/shop:3 --build-arg COMMIT=v3 ."}
      - {on: m1, docker: "run --rm m1:5000/shop:3 sh /test.sh", shows: passed}
      - {on: m1, docker: "push -q m1:5000/shop:3"}
      - {on: m1, docker: "service update --quiet --image m1:5000/shop:3 shop"}
    then:
      - {on: m1, docker: "service inspect shop --format '{{.UpdateStatus.State}}'"}
      - {on: m1, docker: "run --rm nginx curl -s w1:8080"}
    why: >-
      The first new container never became healthy, so Swarm rolled back, as the service was configured to.
      The update command can still exit with code 0, so a pipeline should check the state itself.
remember:
  - Build once, test that image, push it, and deploy it by a tag of its own.
  - A swarm of more than one node needs a registry.
  - A health check with an automatic rollback catches some of what tests miss.
next: [run scenarios/commit-to-swarm.yaml]
