scenario: 1
name: secrets-travel-with-tasks
about: >-
  A service uses a secret and a config. Both are immutable and cannot be removed while in use. To rotate a
  secret, create a new one and update the service, which replaces its tasks. A secret's data is never
  shown after creation.
cluster: {managers: 1, workers: 2}
steps:
  - {at: 20s, on: m1, docker: secret create password - <<< s3cret}
  - {at: 21s, on: m1, docker: config create settings - <<< "colour=blue"}
  - {at: 22s, on: m1, docker: secret create password - <<< other, refused: "secret password already exists"}
  - {at: 23s, on: m1, docker: secret inspect password, shows: password, lacks: [s3cret, Data]}
  - {at: 24s, on: m1, docker: config inspect settings, shows: Y29sb3VyPWJsdWU=}
  - {at: 25s, id: create, on: m1,
     docker: service create --detach --name web --replicas 2 --secret password --config settings nginx}
  - {at: 60s, on: m1, docker: secret rm password,
     refused: "secret 'password' is in use by the following service: web"}
  - {at: 61s, on: m1, docker: config rm settings,
     refused: "config 'settings' is in use by the following service: web"}
  - {at: 70s, on: m1, docker: secret create password-2 - <<< s3cret-2}
  - {at: 71s, id: rotate, on: m1,
     docker: "service update --detach --secret-rm password --secret-add source=password-2,target=password web"}
  - {at: 3m, on: m1, docker: secret rm password, shows: password}
expect:
  eventually:
    - {after: create, within: 20s, that: "running(web) == 2"}
  at:
    - {time: 3m, that: "running(web) == 2"}
