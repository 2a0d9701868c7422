"""The family `advice` for Swarm: scores swarmsim's answers by what real containers then experience. Start at `trial`.

`stacks` and `changes` draw a stack and edits of it, and `cases` a whole case. `lab` starts a swarm with the stand-ins of `images`, and
`rest` waits for it. `provided` reads what it provides, and `harm` compares two such readings. None of these knows swarmsim.

A case is JSON:

  nodes     for each node its `role` and `labels`, and the images and bind paths that it `lacks`
  programs  for each service, what only its author knows: which `directories` matter, whether they are `exclusive` to one writer,
            and the settings that name its `peers`, each with its default port
  files     the files that the setup reads
  setup     steps
  action    `kind`, a key of `cases.KINDS`; `steps`, and their `files`; for a fix the id of its `finding`

A step is "docker ..." or "reboot NODE". In an action, @SERVICE is a node on which that service runs.
"""
