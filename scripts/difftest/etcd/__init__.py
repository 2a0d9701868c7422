"""The differential test of etcd behind scripts/etcd-differential. Start at `main`.

`real` runs steps on etcd processes. `sequence` draws each operation from the seed and the real state, and records what follows.
`simulated` runs the recorded steps as one scenario. `model` has the types that they share.
"""
