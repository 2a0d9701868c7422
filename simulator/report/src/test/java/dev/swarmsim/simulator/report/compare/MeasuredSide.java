package dev.swarmsim.simulator.report.compare;

import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.evaluator.ConditionWatch;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.expression.Vocabulary;
import dev.swarmsim.simulator.scenario.read.Vocabularies;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The truth about one side of a comparison, without the meter: the conditions of {@code run}, and
 * real requests to each machine that has power, once a second.
 */
final class MeasuredSide implements Observer {
  static final int PORT = 8080;
  static final long SECOND = 1_000_000_000L;

  /** A multiple of each number of backends up to four, so that a round robin meets all equally. */
  private static final int REQUESTS = 24;

  /**
   * Kubernetes draws each backend. With at least two machines, the served share then has a standard
   * deviation of at most 0.5 / sqrt(48) = 0.072. A page is wrong if it is off by more than three of
   * those in two successive seconds.
   */
  private static final double PAGE_TOLERANCE = 0.22;

  /** The values of a figure from each time on. */
  static final class Levels {
    private final TreeMap<Long, Double> changes = new TreeMap<>(Map.of(0L, 0.0));

    double at(long nanos) {
      return changes.floorEntry(nanos).getValue();
    }

    double secondsUntil(long endNanos) {
      double sum = 0;
      for (Map.Entry<Long, Double> change : changes.headMap(endNanos).entrySet()) {
        Long next = changes.higherKey(change.getKey());
        long toNanos = next == null ? endNanos : Math.min(next, endNanos);
        sum += change.getValue() * (toNanos - change.getKey()) / SECOND;
      }
      return sum;
    }
  }

  final Levels withoutWrites = new Levels();
  final Levels shortOfReplicas = new Levels();
  final Levels failedRequests = new Levels();
  final List<String> wrongPages = new ArrayList<>();

  /** The sum of all steps of the failed share, and the variance that drawn backends give it. */
  private double variation;

  private double variance;

  private final Vocabulary names;
  private final DiagramRecorder page;
  private final long fromNanos;
  private SimCluster cluster;
  private double drawnShare;
  private boolean pageDiffered;

  /**
   * @param fromNanos a time at which the services have started, and no fault has begun
   */
  MeasuredSide(ScenarioSpec scenario, DiagramRecorder page, long fromNanos) {
    this.names = Vocabularies.of(scenario);
    this.page = page;
    this.fromNanos = fromNanos;
  }

  @Override
  public void attached(SimCluster cluster) {
    this.cluster = cluster;
    page.listen(
        List.of("visits"),
        (_, _, _, value) ->
            drawnShare = value instanceof Map<?, ?> row ? (Long) row.get("percent") / 100.0 : 0);
    cluster
        .infrastructure()
        .queue()
        .at(
            fromNanos,
            () -> {
              watch("not writable", withoutWrites);
              watch("ready(web) < replicas(web) or ready(db) < replicas(db)", shortOfReplicas);
            });
    cluster.infrastructure().queue().at(fromNanos + SECOND / 2, this::sendRequests);
  }

  private void watch(String condition, Levels levels) {
    ConditionWatch.start(
        cluster,
        names.condition(condition).orElseThrow(),
        sample -> {
          levels.changes.put(cluster.view().nowNanos(), sample.is(true) ? 1.0 : 0);
          return true;
        });
  }

  /** Runs in the middle of each second, and stands for that whole second. */
  private void sendRequests() {
    int sent = 0;
    int failed = 0;
    for (String node : cluster.view().names()) {
      for (int i = 0; i < REQUESTS && cluster.infrastructure().machine(node).powered(); i++) {
        sent++;
        failed += cluster.containers().request(node, "tcp", PORT).served() ? 0 : 1;
      }
    }
    long nowNanos = cluster.view().nowNanos();
    double share = failed / (double) sent;
    variation += Math.abs(share - failedRequests.at(nowNanos));
    variance += share * (1 - share) / sent;
    failedRequests.changes.put(nowNanos - SECOND / 2, share);

    boolean differs =
        Math.abs(1 - share - drawnShare) > PAGE_TOLERANCE || (drawnShare == 1 && failed > 0);
    if (differs && pageDiffered && wrongPages.isEmpty()) {
      wrongPages.add(
          "at %d s the page serves %.2f of the visitors, and the cluster %.2f"
              .formatted(nowNanos / SECOND, drawnShare, 1 - share));
    }
    pageDiffered = differs;
    cluster.infrastructure().queue().after(SECOND, this::sendRequests);
  }

  /**
   * Returns by how much the requests may differ from a true figure. A step is seen up to half a
   * second early or late, and drawn backends add four standard deviations. The figure is rounded,
   * and failures between two requests, as of a route that is stale for 200 ms, get one more.
   */
  double requestTolerance() {
    return variation / 2 + 4 * Math.sqrt(variance) + 0.5 + 1;
  }
}
