"""The differential test behind scripts/differential. Start at `main`.

`engine` talks to one Engine, `swarm` has the two sides, `compare` finds and lists differences,
`shrink` makes a case small, and `draw` helps to generate cases. The family `advice` is in `swarm_advice`.

Each kind of work is one module in `kinds` and one row in `main.KINDS`. Such a module has:

  generate(draw)         returns a case: JSON data, so that it can be printed, shrunk and run again
  observe(swarm, case)   does the work on one side and returns what happened, as JSON data
  LISTED                 the differences that docs/reference/differences.md explains

A kind whose sides do different work has `differences(real, served, case)` in place of `observe`.
In a case, $IMAGE stands for the BusyBox image and $NODE1, $NODE2, ... for host names, managers first.
"""
