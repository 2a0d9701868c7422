package dev.swarmsim.simulator.run;

/** Receives what the steps of a run do. */
interface RunEvents {
  void log(StoryLine line);

  default void faultBegan(FaultBegan fault) {}

  default void dockerEnded(DockerEnd end) {}
}
