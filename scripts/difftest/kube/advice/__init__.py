"""The family `advice`: scores swarmsim's answers by what then happens on a real control plane. Start at `trial`.

`clusters`, `databases`, `sites` and `actions` draw a case, and `guard` rejects one that could reach beyond its lab. `labs` starts that lab,
`mirror` watches it, and `rest` waits for it. `provided` reads what it provides, `replacement` whether new pods start, and `harm` compares
two such readings. None of these knows swarmsim: the package `difftest.advice` asks it, and scores and stores the cases.

A case is JSON:

  workers  how many the lab has
  setup    objects to create (for a node: a merge patch), and then earlier steps, which may have left the cluster in trouble
  action   `kind`, a key of `actions.KINDS`; `steps`; for a lost zone `zone`, for a fix the id of its `finding`, and for apply `files`

A step is "kubectl ..." or "crash NODE". KIND/PREFIX* in a step is the first object whose name was generated from PREFIX.
"""
