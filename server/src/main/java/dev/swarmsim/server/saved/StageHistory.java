package dev.swarmsim.server.saved;

import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.machine.InfrastructureListener;
import dev.swarmsim.simulator.machine.check.CheckFailure;
import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.FaultInjected;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.reason.FactReason;
import dev.swarmsim.simulator.run.terminal.TerminalLine;
import dev.swarmsim.simulator.runner.meter.OutageMeter;
import dev.swarmsim.simulator.runner.meter.Period;
import dev.swarmsim.simulator.runner.meter.ShortPeriods;
import dev.swarmsim.simulator.runner.meter.ShortPeriods.Shortage;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ActionTargets;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.expression.Facts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Observes a session or a run: its input, its leaders, and when it could not write. Times count
 * from the boot, as those of a scenario do.
 */
final class StageHistory implements Observer {
  /** Whether writes commit. */
  enum Writes {
    POSSIBLE("writes are possible again"),
    AWAIT_ELECTION("writes wait for an election"),
    BLOCKED("writes are blocked");

    final String clause;

    Writes(String clause) {
      this.clause = clause;
    }
  }

  /** Of the changes in each such period, only the last one is kept. */
  private static final long SAMPLE_NANOS = 50_000_000;

  private static final int MAX_SHORTAGES = 100;
  private static final int MAX_DRAINS = 100;

  /** A node that was drained for some time, and how much still ran there when that ended. */
  record Drain(String node, long fromNanos, long toNanos, int running) {}

  private final WorldStage stage;
  private final long bootNanos;
  private final long startNanos;
  private final ShortPeriods downtime;
  private final List<Period<Shortage>> shortages = new ArrayList<>();
  private long activeNanos;

  /** Since when each node is drained or cordoned. */
  private final Map<String, Long> closedNanos = new TreeMap<>();

  /** The drains that a later command has ended. */
  final List<Drain> drains = new ArrayList<>();

  final List<SessionInput> inputs = new ArrayList<>();

  /** The steps that have begun, also those with a command. */
  final List<FaultBegan> began = new ArrayList<>();

  // Each map has the first value and its changes.
  final NavigableMap<Long, String> leaders = new TreeMap<>();
  final NavigableMap<Long, Writes> writes = new TreeMap<>();

  /** The first violation of a built-in check, which ends a run but not a session. */
  Optional<CheckFailure> violation = Optional.empty();

  StageHistory(WorldStage stage) {
    this.stage = stage;
    this.bootNanos = stage.bootNanos();
    this.startNanos = nowNanos();
    this.activeNanos = startNanos;
    this.downtime = new ShortPeriods(stage.cluster(), bootNanos, this::addShortage);
    OutageMeter.watchWrites(stage.cluster(), this::sample);
    stage.watchedBy(this);
    stage.commands().terminal().onLine(this::lineBegan);
    stage
        .cluster()
        .infrastructure()
        .listen(
            new InfrastructureListener() {
              @Override
              public void checkFailed(CheckFailure failure) {
                violation = violation.or(() -> Optional.of(failure));
              }
            });
  }

  long nowNanos() {
    return stage.nowNanos() - bootNanos;
  }

  /** Returns when the observation began. */
  long startNanos() {
    return startNanos;
  }

  /** Returns the last time at which something was logged or entered. */
  long activeNanos() {
    return activeNanos;
  }

  /** Returns the time that the session's page shows as 0:00. */
  long leadNanos() {
    return stage.beganNanos() - bootNanos;
  }

  private void sample(Optional<FactReason> obstacle) {
    stage.facts().leader().ifPresent(leader -> record(leaders, leader));

    if (obstacle.isEmpty()) {
      record(writes, Writes.POSSIBLE);
    } else {
      record(
          writes,
          obstacle.get().kind() == FactReason.Kind.NO_LEADER
              ? Writes.AWAIT_ELECTION
              : Writes.BLOCKED);
    }
  }

  private void addShortage(Period<Shortage> period) {
    shortages.add(period);
    if (shortages.size() > MAX_SHORTAGES) {
      shortages.remove(Collections.min(shortages, Comparator.comparingLong(Period::nanos)));
    }
  }

  /**
   * Returns the longest periods in which a workload had too few ready, and those that still last.
   */
  List<Period<Shortage>> shortages(long endNanos) {
    return Stream.concat(shortages.stream(), downtime.lasting(endNanos).stream())
        .sorted(Comparator.comparingLong(Period::fromNanos))
        .toList();
  }

  /** Of several values in one period, only the last counts. */
  private <T> void record(NavigableMap<Long, T> changes, T value) {
    if (!changes.isEmpty() && changes.lastEntry().getValue().equals(value)) {
      return;
    }
    activeNanos = nowNanos();
    changes
        .tailMap(Math.max(startNanos + 1, activeNanos / SAMPLE_NANOS * SAMPLE_NANOS), true)
        .clear();
    if (changes.isEmpty() || !changes.lastEntry().getValue().equals(value)) {
      changes.put(activeNanos, value);
    }
  }

  /** Adds input at the present time. */
  SessionInput add(Optional<String> id, Action action, Optional<Long> forNanos) {
    activeNanos = nowNanos();
    followDrains(action);
    inputs.add(new SessionInput(new Step(id, nowNanos(), action, forNanos, 0)));
    SessionInput input = inputs.getLast();
    input.line = stage.commands().terminal().acting();
    input.line.ifPresent(line -> line.onRead(input.fromShell::put));
    return input;
  }

  private void followDrains(Action action) {
    for (String node : ActionTargets.mentioned(action, nodes())) {
      if (ActionTargets.closes(action)) {
        closedNanos.putIfAbsent(node, nowNanos());
      } else if (ActionTargets.reopens(action) && closedNanos.containsKey(node)) {
        long fromNanos = closedNanos.remove(node);
        if (hasNothingToDrain(node) && drains.size() < MAX_DRAINS) {
          int running = facts().running(Optional.empty(), Optional.of(node));
          drains.add(new Drain(node, fromNanos, nowNanos(), running));
        }
      }
    }
  }

  /** Returns whether a node is drained now, also by a cordon and the deletion of its pods. */
  boolean isDrained(String node) {
    return closedNanos.containsKey(node) && hasNothingToDrain(node);
  }

  /** A line of the terminal has just been added as a command. */
  private void lineBegan(TerminalLine line) {
    inputs.getLast().line = Optional.of(line);
  }

  @Override
  public void faultBegan(FaultBegan fault) {
    began.add(fault);
    if (!(fault.action() instanceof Action.Command)) {
      add(Optional.of(fault.id()), fault.action(), fault.forNanos());
    }
  }

  /** The target {@code all} is easier to read than its names. */
  @Override
  public void faultInjected(FaultInjected fault) {
    if (ActionTargets.of(fault.written()).equals(List.of(Target.Group.ALL))
        && inputs.getLast().step.action().equals(fault.began().action())) {
      inputs.getLast().step = inputs.getLast().step.doing(fault.written());
    }
  }

  @Override
  public Consumer<CommandClient.Result> commandBegan(String program, String node, String line) {
    SessionInput input =
        add(
            Optional.empty(),
            Action.Command.of(program, new Target.Node(node), line),
            Optional.empty());
    return result -> input.ended(nowNanos(), result);
  }

  /**
   * The command decides whether a file is a secret. Of several that run, the file belongs to the
   * latest that names it, or else to one whose other files may name it.
   */
  @Override
  public void fileRead(String path, String text) {
    String name = path.replaceFirst("^\\./", "");
    Comparator<SessionInput> likelihood =
        Comparator.<SessionInput, Boolean>comparing(
                input -> input.step.action().toString().contains(name))
            .thenComparing(input -> !input.files.isEmpty());
    inputs.reversed().stream()
        .filter(input -> input.step.action() instanceof Action.Command && input.result.isEmpty())
        .max(likelihood)
        .ifPresent(input -> input.files.put(name, text));
  }

  @Override
  public void logged(RunLogLine line) {
    activeNanos = nowNanos();
  }

  Map<String, List<String>> placement() {
    return stage.view().placement();
  }

  /** Returns the workloads that have running units, and those that are stored and have none. */
  Set<String> workloads() {
    var names = new TreeSet<>(placement().keySet());
    for (String member : stage.view().liveMembers()) {
      stage
          .cluster()
          .stored(member)
          .ifPresent(stored -> stored.workloads().forEach(workload -> names.add(workload.name())));
    }
    return names;
  }

  /** Returns the images of the containers on the running machines. */
  Set<String> images() {
    var images = new TreeSet<String>();
    for (String node : stage.names()) {
      stage
          .engine(node)
          .ifPresent(engine -> engine.containers().forEach(one -> images.add(one.imageName())));
    }
    return images;
  }

  private boolean hasNothingToDrain(String node) {
    return stage.cluster().diagnosis().hasNothingToDrain(node);
  }

  List<String> nodes() {
    return stage.names();
  }

  Facts facts() {
    return stage.facts();
  }
}
