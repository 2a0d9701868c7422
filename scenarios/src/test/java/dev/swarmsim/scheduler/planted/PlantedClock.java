package dev.swarmsim.scheduler.planted;

/** A core that reads a real clock. */
public final class PlantedClock {
  private PlantedClock() {}

  /** Real time. */
  public static long nanos() {
    return System.nanoTime();
  }
}
