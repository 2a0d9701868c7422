package dev.swarmsim.simulator.swarm.world.manager;

/** Managers whose elections are timed. They are numbered from 1, and manager 1 leads at first. */
interface ElectingGroup {
  enum Event {
    CRASH,
    RESTART,
    ISOLATE,
    RECONNECT,
    PAUSE,
    STALL_DISK,
    WRITE
  }

  ElectingGroup apply(Event event, int manager);

  ElectingGroup run(double seconds);

  /** Returns the highest term in which a running manager leads; 0 if none does. */
  long leaderTerm();
}
