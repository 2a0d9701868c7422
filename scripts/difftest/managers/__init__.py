"""The family `managers`: an operator's commands among faults, on a real swarm and on swarmsim. Start at `main`.

`operations` plays an operation on either side and looks at the result. `real` and `simulated` are the two sides. `draw` chooses the
next operation from the real swarm's state. `verdict` compares the sides, and lists the differences that it accepts.
"""
