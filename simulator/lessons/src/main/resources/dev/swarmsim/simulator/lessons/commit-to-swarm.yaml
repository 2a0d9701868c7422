lesson: 1
name: commit-to-swarm
title: How does a commit get into the swarm?
about: "You are the build pipeline: build, test, push and update, three times."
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
layers: [versions, visitors, operator]
setup:
  - wait: 5s
  - {on: m1, docker: "run -d --name registry -p 5000:5000 registry:2"}
steps:
  - title: Build and test
    say:
      - say: You are the build pipeline, on m1. The directories v1, v2 and v3 stand for three commits of a website.
        point: m1
      - Images here are models. Only a small shell runs in them.
    file: Dockerfile
    task: Build the first commit, and run its test in the image.
    do:
      - {on: m1, docker: "build -q -t m1:5000/shop:1 --build-arg COMMIT=v1 ."}
      - {on: m1, docker: "run --rm m1:5000/shop:1 sh /test.sh", shows: passed}
    why:
      - say: The test ran in the very image that will be deployed.
        point: operator
      - say: The image's name starts with the address of a registry, a store for images, which runs on m1.
        point: m1
  - title: Deploy
    ask: You create a global service from the image. On how many of the three machines does it start?
    options:
      - text: All three; the manager sends the image with the task
        why: A task has only the image's name. Each machine pulls the image by itself.
      - {text: Only on m1, if: running(shop) == 1 and running(shop on m1) == 1, shows: No such image}
      - text: None
        why: {say: "m1 built the image, so it has nothing to pull.", point: m1}
    task: Create the service.
    do: {on: m1, docker: "service create --detach --name shop --mode global -p 8080:80 --update-failure-action rollback m1:5000/shop:1"}
    then:
      - wait: 4s
      - {on: m1, docker: "service ps shop --no-trunc --filter desired-state=shutdown --format '{{.Node}} {{.Error}}'"}
      - show: swarm
    stops:
      - when: running(shop) == 1
        say: On m1 the container runs.
        point: m1
    why:
      - say: A build stores the image on one machine. The workers asked the registry, which does not have it yet.
        point: [w1, w2]
  - title: Push
    ask: You push the image to the registry. What else do the workers need?
    options:
      - {text: Nothing, if: running(shop) == 3}
      - text: A `docker pull` on each of them
        why: Every new task pulls its image by itself.
      - text: A forced update of the service
        why: Swarm replaces a rejected task every few seconds anyway.
    task: On m1, push `m1:5000/shop:1`.
    do: {on: m1, docker: "push m1:5000/shop:1"}
    goal: running(shop) > 1
    then:
      - wait: 20s
      - show: swarm
    stops:
      - when: running(shop) == 3
        say: Swarm kept replacing the rejected tasks, and the next ones found the image.
        point: [w1, w2]
    why:
      - say: All three machines serve version 1.
        point: visitors
        holds: answers(8080) == 3
  - title: The next commit
    say: The second commit changes only `index.html`.
    ask: What does the push upload?
    options:
      - text: The whole image again
        why: An image is a stack of layers, and the registry has most of them already.
      - {text: Only the changed layer, shows: [Layer already exists, ": Pushed", "Shop, version 2"]}
      - text: Only the changed lines
        why: A registry knows nothing of files or lines. A layer is sent whole or not at all.
    task: Build, test, push and update.
    do:
      - {on: m1, docker: "build -q -t m1:5000/shop:2 --build-arg COMMIT=v2 ."}
      - {on: m1, docker: "run --rm m1:5000/shop:2 sh /test.sh", shows: passed}
      - {on: m1, docker: "push m1:5000/shop:2"}
      - wait: 1s
      - {on: m1, docker: "service update --quiet --image m1:5000/shop:2 shop"}
      - {on: m1, docker: "run --rm nginx curl -s w1:8080"}
    stops:
      - event: [reply, reply, reply]
        say: One layer was pushed. Those of nginx and of the test existed already.
        point: operator
    why:
      - say: Version 2 runs everywhere. To keep pushes small, put what changes most often last in a Dockerfile.
        point: shop
  - title: A bad commit
    say: The third commit deletes the file that the health check needs. The test does not look at it, and passes.
    ask: What do visitors get after the update?
    options:
      - text: Version 3
        why: A container gets visitors only once it is healthy, and this one never was.
      - text: Errors, until an operator steps in
        why: {say: The other two containers were not touched. They served the visitors all the time., point: visitors}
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
    stops:
      - when: running(shop) == 2
        say: One task makes room for version 3. The next one waits until the new container is healthy.
        point: shop
    why:
      - say: It never became healthy, so Swarm rolled back, as the service was configured to.
        point: shop
      - say: The update command can still exit with code 0, so a pipeline should check the state itself.
        point: operator
remember:
  - Build once, test that image, push it, and deploy it by a tag of its own.
  - A swarm of more than one node needs a registry.
  - A health check with an automatic rollback catches some of what tests miss.
next: [run scenarios/commit-to-swarm.yaml]
