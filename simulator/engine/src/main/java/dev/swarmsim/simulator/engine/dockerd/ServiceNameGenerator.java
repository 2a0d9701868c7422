package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.scheduler.model.Service;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Generates a name for a service that has none. Docker picks one at random; here it depends on the
 * creation time, so that a run can be repeated.
 */
final class ServiceNameGenerator {
  private static final List<String> ADJECTIVES =
      List.of(
          "brave", "calm", "clever", "eager", "gentle", "happy", "jolly", "keen", "lucid", "merry",
          "nimble", "quiet", "silly", "sleepy", "vivid", "wise");
  private static final List<String> PEOPLE =
      List.of(
          "babbage",
          "curie",
          "dijkstra",
          "euler",
          "franklin",
          "gauss",
          "hopper",
          "jackson",
          "kepler",
          "lamport",
          "lovelace",
          "noether",
          "ongaro",
          "ousterhout",
          "ritchie",
          "turing");

  private ServiceNameGenerator() {}

  /**
   * Returns an unused name.
   *
   * @param nowNanos the virtual time, which selects the name
   */
  static String choose(List<Service> services, long nowNanos) {
    SortedSet<String> taken = new TreeSet<>();
    services.forEach(service -> taken.add(service.getSpec().getAnnotations().getName()));
    int size = ADJECTIVES.size() * PEOPLE.size();
    // Milliseconds, because the simulation's times are often round.
    int first = (int) (nowNanos / 1_000_000 % size);
    for (int i = 0; i < size; i++) {
      int at = (first + i) % size;
      String name =
          ADJECTIVES.get(at % ADJECTIVES.size()) + "_" + PEOPLE.get(at / ADJECTIVES.size());
      if (!taken.contains(name)) {
        return name;
      }
    }
    return "service_" + services.size();
  }
}
