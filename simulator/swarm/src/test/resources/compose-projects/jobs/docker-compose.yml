name: batch
services:
  prepare:
    image: alpine
    entrypoint: [sh, -c]
    command: ["echo one; echo two; echo three >&2"]
  report:
    image: alpine
    command: sh -c 'sleep 1; echo done; sleep 1; exit 3'
    depends_on:
      prepare: {condition: service_completed_successfully}
