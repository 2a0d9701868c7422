package dev.swarmsim.simulator.why;

/** Formats quantities in explanations. */
final class Quantities {
  private Quantities() {}

  /** Returns "a single replica" or "3 replicas". */
  static String count(long number, String noun) {
    return number == 1 ? "a single " + noun : number + " " + noun + "s";
  }
}
