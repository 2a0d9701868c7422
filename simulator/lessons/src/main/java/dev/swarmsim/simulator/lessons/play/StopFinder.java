package dev.swarmsim.simulator.lessons.play;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.lessons.Stop;
import dev.swarmsim.simulator.machine.check.RaftStart;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.run.CommandEnd;
import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ActionTargets;
import dev.swarmsim.simulator.scenario.Fault;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the moments of a step's {@link Stop}s. It only observes, so a run has the same events with
 * and without stops.
 */
final class StopFinder implements Observer {
  private record Seen(Stop.Event event, String who) {}

  private final LessonStages stages;
  private final WorldStage stage;
  private final Narrator narrator;
  private final ArrayDeque<Stop> pending = new ArrayDeque<>();
  private final List<LessonRemark> found = new ArrayList<>();
  private final List<Seen> seen = new ArrayList<>();
  private final Set<String> leaders = new TreeSet<>();
  private final Map<String, Long> lastIndexes = new TreeMap<>();

  /** How many events of the first pending stop have happened. */
  private int matched;

  private boolean countsCommands;

  StopFinder(LessonStages stages, Narrator narrator) {
    this.stages = stages;
    this.stage = stages.main();
    this.narrator = narrator;
  }

  /** Forgets the stops that were found, and looks for these. */
  void watch(List<Stop> stops) {
    pending.clear();
    pending.addAll(stops);
    found.clear();
    seen.clear();
    matched = 0;
    countsCommands = true;
    leaders.clear();
    lastIndexes.clear();
    for (String node : stops.isEmpty() ? List.<String>of() : stage.names()) {
      stage.view().member(node).ifPresent(raft -> remember(node, raft));
    }
  }

  /** Sets whether commands are events. They are not while a learner may use other ones. */
  void countCommands(boolean counts) {
    countsCommands = counts;
  }

  List<LessonRemark> found() {
    return List.copyOf(found);
  }

  /** Ends the search, and returns the first stop whose moment never came. */
  Optional<Stop> finish() {
    check();
    Optional<Stop> missed = Optional.ofNullable(pending.peek());
    pending.clear();
    return missed;
  }

  /** Tests the next stop. Call it between events, when the facts are consistent. */
  void check() {
    int before = found.size();
    checkCondition();
    if (found.size() > before) {
      // What has made a condition true does not count for the next stop.
      seen.clear();
    }
    for (Seen event : seen) {
      Stop stop = pending.peek();
      if (stop != null && !stop.events().isEmpty() && stop.events().get(matched) == event.event()) {
        if (matched + 1 < stop.events().size()) {
          matched++;
        } else if (holds(stop)) {
          stopHere(event.who());
          checkCondition();
        }
      }
    }
    seen.clear();
  }

  private void checkCondition() {
    while (!pending.isEmpty() && pending.element().events().isEmpty() && holds(pending.element())) {
      stopHere("");
    }
  }

  private boolean holds(Stop stop) {
    return stop.when()
        .map(condition -> condition.holds(stages.of(stop.beat().beside()).facts()))
        .orElse(true);
  }

  private void stopHere(String who) {
    Stop stop = pending.remove();
    matched = 0;

    found.add(narrator.say(stop.beat(), stop.when(), who));
  }

  private void see(Stop.Event event, String who) {
    if (!pending.isEmpty()) {
      seen.add(new Seen(event, who));
    }
  }

  @Override
  public void faultBegan(FaultBegan began) {
    if (pending.isEmpty()) {
      return;
    }
    String who =
        ActionTargets.of(began.action()).stream()
            .flatMap(target -> TaskJudge.machines(target, stage).stream())
            .findFirst()
            .orElse("");
    if (began.action() instanceof Fault) {
      see(Stop.Event.FAULT, who);
    } else if (countsCommands) {
      see(began.action() instanceof Action.Command ? Stop.Event.COMMAND : Stop.Event.REPLY, who);
    }
  }

  @Override
  public void commandEnded(CommandEnd end) {
    if (countsCommands) {
      see(Stop.Event.REPLY, end.node());
    }
  }

  @Override
  public void started(String group, MemberId member, RaftStart start) {
    leaders.remove(start.node());
  }

  @Override
  public void stepped(String group, RaftStep step) {
    if (pending.isEmpty()) {
      return;
    }
    String node = step.node();
    boolean leads = step.raft().role() == Effect.Role.LEADER;
    if (leads != leaders.contains(node)) {
      see(leads ? Stop.Event.ELECTED : Stop.Event.STEP_DOWN, node);
    }
    for (Effect effect : step.effects()) {
      event(effect, node, leads).ifPresent(event -> see(event, node));
    }
    remember(node, step.raft());
  }

  private Optional<Stop.Event> event(Effect effect, String node, boolean leads) {
    return switch (effect) {
      case Effect.RoleChanged changed when changed.role() == Effect.Role.CANDIDATE ->
          Optional.of(Stop.Event.CANDIDATE);
      case Effect.Send send when send.message() instanceof Message.VoteReply vote ->
          Optional.of(Stop.Event.VOTE).filter(_ -> vote.granted());
      case Effect.Persist write when !write.entries().isEmpty() -> {
        boolean replaces = write.entries().getFirst().index() <= lastIndexes.getOrDefault(node, 0L);
        yield Optional.of(
            leads ? Stop.Event.APPEND : replaces ? Stop.Event.OVERWRITE : Stop.Event.COPY);
      }
      case Effect.Apply applied when leads -> Optional.of(Stop.Event.COMMIT);
      default -> Optional.empty();
    };
  }

  private void remember(String node, RaftNode raft) {
    lastIndexes.put(node, raft.log().lastIndex());
    if (raft.role() == Effect.Role.LEADER) {
      leaders.add(node);
    } else {
      leaders.remove(node);
    }
  }
}
