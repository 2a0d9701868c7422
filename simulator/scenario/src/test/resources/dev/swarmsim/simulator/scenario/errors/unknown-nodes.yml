scenario: 1
name: test
cluster: {managers: 3, workers: 2}
steps:
  - {at: 1s, crash: m4}
  - {at: 1s, crash: [leadr, w3]}
  - {at: 1s, on: managers, docker: info}
  - {at: 1s, on: worker-of web, docker: ps}
  - {at: 1s, crash: label zone=a}
  - {at: 1s, crash: label zone}
  - {at: 1s, crash: []}
  - {at: 1s, request: 80}
