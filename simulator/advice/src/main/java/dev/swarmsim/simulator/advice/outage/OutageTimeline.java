package dev.swarmsim.simulator.advice.outage;

import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;
import static dev.swarmsim.simulator.scenario.SeenEffect.USUAL_WITHIN_NANOS;

import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Behaviour;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.SeenEvent;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;

/** The causes and effects of an outage. All times are in nanoseconds since 1970. */
public final class OutageTimeline {
  /**
   * A future step.
   *
   * @param comments its evidence, and what is guessed
   */
  record Reason(
      long nanos, Action action, Optional<Long> forNanos, boolean mayFail, List<String> comments) {}

  /** A condition that became true. */
  record Consequence(long nanos, String condition) {}

  /** Events of one kind within this time become one entry. */
  private static final long BURST_NANOS = 10 * SECOND_NANOS;

  final List<Reason> causes = new ArrayList<>();
  final List<Consequence> effects = new ArrayList<>();
  final SortedMap<String, Behaviour> images = new TreeMap<>();
  final Set<String> notes = new LinkedHashSet<>();
  final Set<String> doubts = new LinkedHashSet<>();

  /** By workload and reason. Each is about one replica, or is not counted. */
  private final Map<String, List<SeenEvent>> events = new TreeMap<>();

  private final Map<String, Set<String>> omitted = new TreeMap<>();
  private final Map<String, Long> changedNanos = new TreeMap<>();
  private final String client;
  private final Span span;

  /**
   * The time that is replayed.
   *
   * @param toNanos the latest time at which an event would have been recorded
   * @param all the events, also of other times
   */
  public record Span(long fromNanos, long toNanos, List<RealEvent> all) {}

  OutageTimeline(ClusterLayout cluster, Span span) {
    this.client = cluster.orchestrator().client();
    this.span = span;
  }

  public Span span() {
    return span;
  }

  /** Adds a fault or a repair, no earlier than the previous one of its node or replica. */
  public void fault(
      long nanos, String subject, Fault fault, RealEvent event, String evidence, String... more) {
    long atNanos =
        changedNanos.merge(subject, nanos, (last, next) -> Math.max(next, last + SECOND_NANOS));
    add(atNanos, fault, false, event, evidence, more);
  }

  /**
   * Adds the failure of a node, no earlier than its last return.
   *
   * @param timing how its time follows from the evidence
   */
  public void crash(long nanos, String node, RealEvent event, String evidence, String timing) {
    fault(
        nanos,
        node,
        new NodeFault.Crash(new Target.Node(node)),
        event,
        evidence,
        timing,
        "guess: a crash; for a cut cable, write isolate, and heal in place of restart");
  }

  /** Adds the return of a node, no earlier than its failure. */
  public void restart(long nanos, String node, RealEvent event, String evidence, String... more) {
    fault(nanos, node, new NodeFault.Restart(new Target.Node(node)), event, evidence, more);
  }

  /** Lets the fault that was added last end by itself, at the time of an event. */
  public void endLastFault(RealEvent event, String evidence) {
    Reason last = causes.removeLast();
    long seconds = Math.max(1, Prose.seconds(event.nanos() - last.nanos()));
    last.comments().add(RealEvent.date(event.nanos()) + " " + evidence);
    causes.add(
        new Reason(
            last.nanos(),
            last.action(),
            Optional.of(seconds * SECOND_NANOS),
            false,
            last.comments()));
  }

  /** Adds a user's command, whose words may be any text without a line break. */
  public void command(
      long nanos, List<String> words, RealEvent event, String evidence, String... more) {
    add(nanos, action(words), false, event, evidence, more);
  }

  /** Like {@link #command}, for one whose success the events do not show. */
  public void attempt(
      long nanos, List<String> words, RealEvent event, String evidence, String... more) {
    add(nanos, action(words), true, event, evidence, more);
  }

  private Action action(List<String> words) {
    return Action.Command.of(client, Target.Group.A_LIVE_MANAGER, DockerCommandLine.ofStep(words));
  }

  private void add(
      long nanos,
      Action action,
      boolean mayFail,
      RealEvent event,
      String evidence,
      String... more) {
    var comments = new ArrayList<>(List.of(more));
    comments.addFirst(RealEvent.date(event.nanos()) + " " + evidence);
    causes.add(new Reason(nanos, action, Optional.empty(), mayFail, comments));
  }

  /** Adds a condition that became true with an event. */
  public void effect(RealEvent event, String condition) {
    effects.add(new Consequence(event.nanos(), condition));
  }

  /** Adds an event of a workload; see {@link SeenEvent}. */
  public void seen(
      RealEvent event,
      String workload,
      String reason,
      boolean warning,
      boolean counted,
      Optional<Long> untilNanos) {
    Optional<Integer> one = counted ? Optional.of(1) : Optional.empty();
    events
        .computeIfAbsent(workload + " " + reason, _ -> new ArrayList<>())
        .add(new SeenEvent(event.nanos(), 0, workload, reason, warning, one, untilNanos, 0));
  }

  /** Returns the events of workloads in order, with the times of a scenario. */
  List<SeenEvent> seenEvents(LongUnaryOperator timeOf) {
    var bursts = new ArrayList<SeenEvent>();
    for (List<SeenEvent> all : events.values()) {
      all.sort(Comparator.comparingLong(SeenEvent::timeNanos));
      long chainNanos = 0;
      int next = 0;
      while (next < all.size()) {
        int index = next;
        SeenEvent first = all.get(index);
        while (next < all.size() && belongTogether(first, all.get(next))) {
          next++;
        }
        if (index == 0 || first.timeNanos() - all.get(index - 1).timeNanos() > USUAL_WITHIN_NANOS) {
          chainNanos = first.timeNanos();
        }
        // Each replica of a rollout waits for the previous one, so the errors of their times add
        // up.
        long withinNanos =
            Math.max(
                USUAL_WITHIN_NANOS, (first.timeNanos() - chainNanos) / BURST_NANOS * BURST_NANOS);
        int count = next - index;
        bursts.add(
            new SeenEvent(
                timeOf.applyAsLong(first.timeNanos()),
                withinNanos,
                first.workload(),
                first.reason(),
                first.warning(),
                first.replicas().map(_ -> count),
                first.untilNanos().map(timeOf::applyAsLong),
                0));
      }
    }
    bursts.sort(Comparator.comparingLong(SeenEvent::timeNanos));
    return bursts;
  }

  private static boolean belongTogether(SeenEvent first, SeenEvent other) {
    return other.timeNanos() - first.timeNanos() < BURST_NANOS
        && Math.abs(other.untilNanos().orElse(0L) - first.untilNanos().orElse(0L)) < BURST_NANOS;
  }

  /** Gives a behaviour to all containers of an image. */
  public void image(String image, Behaviour behaviour) {
    images.put(image, behaviour);
  }

  /** Adds a question that leaves the run undecided, until the user has answered it. */
  public void doubt(String text) {
    doubts.add(Prose.oneLine(text));
  }

  public void note(String text) {
    notes.add(text);
  }

  /** Names something that happened and that no step repeats, under a phrase for its sort. */
  public void omit(String sort, String name) {
    omitted.computeIfAbsent(sort, _ -> new TreeSet<>()).add(name);
  }

  /** Adds what follows from all events together, and sorts by time. */
  void finish() {
    causes.sort(Comparator.comparingLong(Reason::nanos));
    effects.sort(Comparator.comparingLong(Consequence::nanos));
    omitted.forEach((sort, names) -> notes.add("left out: " + sort + ": " + Prose.list(names)));
  }
}
