"""What the families `advice` of Swarm and Kubernetes share. Start at `score`.

`family` is what each supplies. `advisor` asks swarmsim, `score` compares its answers with the real outcomes, `store` keeps the cases,
and `main` runs them.
"""
