package dev.swarmsim.simulator.report.compare;

import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The figures of one side of a comparison.
 *
 * @param withoutWrites nanoseconds in which the fact {@code writable} is false
 * @param shortOfReplicas nanoseconds in which some workload has too few ready replicas, after its
 *     first start
 * @param failedRequests of one request a second to each published port; empty if no port was ever
 *     served
 */
public record Outages(
    Figure withoutWrites, Figure shortOfReplicas, Optional<Figure> failedRequests) {

  /**
   * A time or a count.
   *
   * @param open whether the outage has not ended, so that the amount is a lower bound
   * @param portions its causes, in the order in which they first occurred
   */
  public record Figure(long amount, boolean open, List<Portion> portions) {

    /** Returns this figure, or that of a later time by which its outage has ended. */
    Figure completedBy(Figure later) {
      return later.open() ? new Figure(amount, true, portions) : later;
    }

    private void write(JsonObject json, String name, String unit) {
      json.put(name + unit, amount).put(name + "Open", open);
    }
  }

  /** The part of a figure that has one reason, in {@link OutageWords}. */
  public record Portion(String cause, long amount) {}

  Outages completedBy(Outages later) {
    return new Outages(
        withoutWrites.completedBy(later.withoutWrites()),
        shortOfReplicas.completedBy(later.shortOfReplicas()),
        failedRequests.map(figure -> figure.completedBy(later.failedRequests().orElse(figure))));
  }

  Map<String, Object> json() {
    var json = new JsonObject();
    withoutWrites.write(json, "withoutWrites", "Nanos");
    shortOfReplicas.write(json, "shortOfReplicas", "Nanos");
    failedRequests.ifPresent(figure -> figure.write(json, "failedRequests", ""));
    return json.build();
  }
}
