package dev.swarmsim.simulator.run;

/** Receives what the steps of a run do. */
interface RunEvents {
  void log(RunLogLine line);

  default void faultBegan(FaultBegan fault) {}

  default void faultInjected(FaultInjected fault) {}

  default void dockerEnded(DockerEnd end) {}
}
