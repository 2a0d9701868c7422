"""The differential test of Kubernetes behind scripts/kubernetes-differential. Start at `main`.

`cluster` talks to one API server, `cases`, `sequences`, `disks` and `security` draw cases, the first from the tables in `pods` and
`objects`. `steps` runs one,
`steady` removes what is chance from a response, `settled` does so for a namespace, and `known` reads the listed differences.
`timings` is behind scripts/kubernetes-timings. The package `advice` is the family of that name, which has other cases.

A case is JSON: a list of steps. A step has

  do      create, get, list, update, merge, strategic, json, apply, delete, deletecollection, or settle
  kind    a key of `cluster.KINDS`
  name    of the object; $POD0, $POD1, ... are the pods in the order of `settled.pods`
  sub     a subresource
  query   the parameters
  body    the object, patch or options. For update, a merge patch that is applied to the stored object
  store   true for a real write. Any other write is a dry run

In a case, $NS is its namespace and $LARGE a text of 1.6 MB. In a query, $VERSION and $CONTINUE come from a first page of the list.
"""
