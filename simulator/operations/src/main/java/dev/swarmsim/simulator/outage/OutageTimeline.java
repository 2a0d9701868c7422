package dev.swarmsim.simulator.outage;

import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.text.Prose;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The causes and effects of an outage. All times are in nanoseconds since 1970. */
public final class OutageTimeline {
  /**
   * A future step.
   *
   * @param comments its evidence, and what is guessed
   */
  record Reason(long nanos, Action action, boolean mayFail, List<String> comments) {}

  /** A condition that became true. */
  record Consequence(long nanos, String condition) {}

  final List<Reason> causes = new ArrayList<>();
  final List<Consequence> effects = new ArrayList<>();
  final Set<String> missingImages = new TreeSet<>();
  final Set<String> notes = new LinkedHashSet<>();
  final Set<RealEvent> used = new TreeSet<>(RealEvent.ORDER);

  private final Map<String, Set<String>> omitted = new TreeMap<>();
  private final Map<String, Long> restartedNanos = new TreeMap<>();
  private final Map<String, Long> crashedNanos = new TreeMap<>();
  private final RunningCounts counts = new RunningCounts();
  private final String client;

  OutageTimeline(ClusterLayout cluster) {
    this.client = cluster.orchestrator().client();
  }

  public RunningCounts counts() {
    return counts;
  }

  /** Notes an event that contributes to a step or an expectation. */
  public void use(RealEvent event) {
    used.add(event);
  }

  /**
   * Adds the failure of a node, no earlier than its last return.
   *
   * @param timing how its time follows from the evidence
   */
  public void crash(long nanos, String node, RealEvent event, String evidence, String timing) {
    long atNanos = Math.max(nanos, restartedNanos.getOrDefault(node, 0L) + RealEvent.SECOND);
    crashedNanos.put(node, atNanos);
    counts.crashed(atNanos, node);
    add(
        atNanos,
        new NodeFault.Crash(new Target.Node(node), NodeFault.Losing.UNSYNCED),
        false,
        event,
        evidence,
        timing,
        "guess: a crash; for a cut cable, write isolate, and heal in place of restart");
  }

  /** Adds the return of a node, no earlier than its failure. */
  public void restart(long nanos, String node, RealEvent event, String evidence, String... more) {
    long atNanos = Math.max(nanos, crashedNanos.getOrDefault(node, 0L) + RealEvent.SECOND);
    restartedNanos.put(node, atNanos);
    add(atNanos, new NodeFault.Restart(new Target.Node(node)), false, event, evidence, more);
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
    causes.add(new Reason(nanos, action, mayFail, comments));
    use(event);
  }

  /** Adds a condition that became true with an event. */
  public void effect(RealEvent event, String condition) {
    effects.add(new Consequence(event.nanos(), condition));
    use(event);
  }

  /** Lets every pull of an image fail. */
  public void missingImage(String image) {
    missingImages.add(image);
  }

  public void note(String text) {
    notes.add(text);
  }

  /** Names something that happened and that no step repeats, under a phrase for its sort. */
  public void omit(String sort, String name) {
    omitted.computeIfAbsent(sort, unknown -> new TreeSet<>()).add(name);
  }

  /** Adds what follows from all events together, and sorts by time. */
  void finish() {
    List<Consequence> ofWorkloads = counts.effects();
    if (!ofWorkloads.isEmpty()) {
      notes.add(
          "note: no event has a number of running replicas; those are counted from the import, and"
              + " from later starts and stops");
    }
    if (causes.stream().anyMatch(cause -> cause.action() instanceof Action.Command)) {
      notes.add(
          "note: the outcome of a rollout or of scaling is not checked; to check it, add an"
              + " expectation");
    }
    effects.addAll(ofWorkloads);
    causes.sort(Comparator.comparingLong(Reason::nanos));
    effects.sort(Comparator.comparingLong(Consequence::nanos));
    omitted.forEach((sort, names) -> notes.add("left out: " + sort + ": " + Prose.list(names)));
  }
}
