# The lab in which the cases were recorded: the image that every machine had, and one that none had.
scenario: 1
name: lab
cluster: {managers: 1}
images:
  busybox:local: {start: 600ms, stop: 1h, kill: 700ms}
  nosuch/image: {missing: true, pull: 100ms}
steps: []
