package dev.swarmsim.simulator.report.compare;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of a comparison for people: three pairs of figures, and a sentence on why they differ.
 */
public record ComparisonSummary(Outages swarm, Outages kubernetes) {
  /** Smaller differences, in seconds or requests, are within what another seed changes. */
  private static final double MIN_DIFFERENCE = 2;

  /** The same as a share of the larger figure; also the least share of a cause that is named. */
  private static final double MIN_SHARE = 0.1;

  private static final int MAX_CAUSES = 2;
  private static final String SWARM = OrchestratorProfile.SWARM.title();
  private static final String KUBERNETES = OrchestratorProfile.KUBERNETES.title();

  /** What is measured. */
  @SuppressWarnings("ImmutableEnumChecker") // The functions are accessors.
  public enum Measure {
    WRITES("without writes", side -> Optional.of(side.withoutWrites())),
    REPLICAS("short of replicas", side -> Optional.of(side.shortOfReplicas())),
    REQUESTS("failed requests", Outages::failedRequests);

    private final String label;
    private final Function<Outages, Optional<Outages.Figure>> figure;

    Measure(String label, Function<Outages, Optional<Outages.Figure>> figure) {
      this.label = label;
      this.figure = figure;
    }

    public String label() {
      return label;
    }

    private String text(long amount) {
      return this == REQUESTS ? Long.toString(amount) : time(amount);
    }

    /** Returns seconds or requests. They are comparable, since there is a request a second. */
    private double size(long amount) {
      return this == REQUESTS ? amount : amount / (double) Times.SECOND;
    }
  }

  /**
   * One figure.
   *
   * @param share its length, from 0 to 1 for the larger of the pair
   * @param open whether its outage has not ended
   */
  public record Bar(String text, double share, boolean open) {}

  /** Returns the figures of Swarm and of Kubernetes. */
  public List<Bar> bars(Measure measure) {
    List<Optional<Outages.Figure>> pair = Stream.of(swarm, kubernetes).map(measure.figure).toList();
    long max =
        pair.stream().flatMap(Optional::stream).mapToLong(Outages.Figure::amount).max().orElse(0);
    return pair.stream()
        .map(one ->
            one.map(figure ->
                    new Bar(
                        measure.text(figure.amount()),
                        figure.amount() / (double) Math.max(1, max),
                        figure.open()))
                .orElse(new Bar("no published port is served", 0, false)))
        .toList();
  }

  /** Explains the measure in which the two differ most, or else the largest one. */
  public String sentence() {
    List<Gap> gaps = Stream.of(Measure.values()).flatMap(measure -> gap(measure).stream()).toList();
    return gaps.stream()
        .filter(Gap::matters)
        .max(Comparator.comparingDouble(Gap::difference))
        .map(Gap::sentence)
        .orElseGet(() -> alike(gaps));
  }

  private static String alike(List<Gap> gaps) {
    return gaps.stream()
        .filter(gap -> gap.more().amount() > 0)
        .max(Comparator.comparingDouble(gap -> gap.measure().size(gap.more().amount())))
        .map(Gap::alike)
        .orElse("Neither has had an outage that these figures count.");
  }

  private Optional<Gap> gap(Measure measure) {
    return measure
        .figure
        .apply(swarm)
        .flatMap(one ->
            measure
                .figure
                .apply(kubernetes)
                .map(other ->
                    one.amount() > other.amount()
                        ? new Gap(measure, SWARM, one, KUBERNETES, other)
                        : new Gap(measure, KUBERNETES, other, SWARM, one)));
  }

  /** The two figures of a measure, the larger one first. */
  private record Gap(
      Measure measure, String worse, Outages.Figure more, String better, Outages.Figure less) {
    double difference() {
      return measure.size(more.amount() - less.amount());
    }

    boolean matters() {
      return difference() >= Math.max(MIN_DIFFERENCE, MIN_SHARE * measure.size(more.amount()));
    }

    String sentence() {

      if (less.open() && !more.open()) {
        return "%s has recovered and %s has not, so the figures for \"%s\" are not final."
            .formatted(worse, better, measure.label);
      }
      String claim =
          measure == Measure.REQUESTS
              ? "More requests failed on " + worse
              : "%s was %s for longer".formatted(worse, measure.label);
      return "%s: it %s.".formatted(claim, both());
    }

    String alike() {
      String claim =
          measure == Measure.REQUESTS
              ? "About as many requests failed on both"
              : "Both were %s for about as long".formatted(measure.label);
      return "%s: %s %s.".formatted(claim, worse, both());
    }

    /** Continues a sentence whose subject is the worse side. */
    private String both() {
      String verb = measure == Measure.REQUESTS ? "lost" : "spent";
      return "%s %s, while %s %s %s".formatted(verb, causes(more), better, verb, causes(less));
    }

    /** Names the largest causes, in the order in which they occurred. */
    private String causes(Outages.Figure figure) {
      List<Outages.Portion> largest =
          figure.portions().stream()
              .filter(one -> one.amount() > 0 && one.amount() >= MIN_SHARE * figure.amount())
              .sorted(Comparator.comparingLong(Outages.Portion::amount).reversed())
              .limit(MAX_CAUSES)
              .toList();
      if (figure.amount() == 0) {
        return measure == Measure.REQUESTS ? "none" : "no time in that state";
      } else if (largest.isEmpty()) {
        return measure.text(figure.amount()) + " for many different reasons";
      }
      return figure.portions().stream()
          .filter(largest::contains)
          .map(one -> measure.text(one.amount()) + " " + one.cause())
          .collect(Collectors.joining(" and "));
    }
  }

  /** Returns what {@code web/compare/figures.js} draws. */
  public Map<String, Object> json() {
    return new JsonObject()
        .put("names", List.of(SWARM, KUBERNETES))
        .put(
            "rows",
            Stream.of(Measure.values())
                .map(measure ->
                    new JsonObject()
                        .put("label", measure.label)
                        .put("bars", bars(measure).stream().map(ComparisonSummary::json).toList())
                        .build())
                .toList())
        .put("sentence", sentence())
        .build();
  }

  private static Map<String, Object> json(Bar bar) {
    return new JsonObject()
        .put("text", bar.text())
        .put("percent", Math.round(bar.share() * 100))
        .put("open", bar.open())
        .build();
  }

  /** Formats a time in the largest unit of which it has at least ten. */
  static String time(long nanos) {
    double seconds = nanos / (double) Times.SECOND;
    if (nanos > 0 && seconds < 0.95) {
      return "0.%s s".formatted(Math.max(1, Math.round(seconds * 10)));
    } else if (seconds < 599.5) {
      return Math.round(seconds) + " s";
    }
    return seconds < 36_000 ? Math.round(seconds / 60) + " min" : Math.round(seconds / 3600) + " h";
  }
}
