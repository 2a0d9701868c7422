package dev.swarmsim.testkit;

import dev.swarmsim.simulator.base.time.RandomStreams;
import dev.swarmsim.simulator.runner.generate.StepDraws;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ActionTargets;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKind;
import dev.swarmsim.simulator.scenario.KubeProgram;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.Range;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.SwarmPlan;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.commandline.Passwords;
import dev.swarmsim.testkit.TimelineEntry.Moment;
import dev.swarmsim.testkit.TimelineEntry.Origin;
import dev.swarmsim.testkit.TimelineEntry.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/**
 * Draws one timeline. Like a campaign's run, each timeline has a theme: only some kinds of faults,
 * and maybe only workers or long faults. An eviction needs a long fault of a worker and a healthy
 * control plane, which independent draws would rarely give.
 */
final class TimelineDraw {
  private static final long MILLISECOND = StepDraws.GRAIN_NANOS;
  private static final long MINUTE = Duration.ofMinutes(1).toNanos();
  private static final int MAX_REDRAWS = 20;

  private static final List<String> MOMENTS =
      List.of(Situations.CANDIDATE, "task-updated", "membership-changed", Situations.ACKNOWLEDGED);

  /**
   * The delay from a moment to its fault, within the time for which the moment's state lasts. A
   * candidate syncs its vote before it asks for others, a commit takes about 3 ms, and the
   * replacement of a task about 2 s.
   */
  private static final Map<String, Range> DELAYS =
      Map.of(
          Situations.CANDIDATE,
          Range.durations(2 * MILLISECOND, 6 * MILLISECOND, false),
          "membership-changed",
          Range.durations(0, 4 * MILLISECOND, false),
          Situations.ACKNOWLEDGED,
          Range.durations(0, 4 * MILLISECOND, false),
          "task-updated",
          Range.durations(0, 2000 * MILLISECOND, false));

  private static final Range OTHER_DELAY =
      Range.durations(MILLISECOND / 2, 2000 * MILLISECOND, true);

  private static final List<Target> WORKERS =
      List.of(
          Target.Group.A_LIVE_WORKER,
          Target.Group.A_LIVE_WORKER,
          Target.Group.A_LIVE_WORKER,
          Target.Group.WORKERS);

  private final TimelinePlan plan;
  private final TimelineKinds kinds;
  private final RandomGenerator random;
  private final boolean hasLongFaults;

  private final Theme theme;

  private enum Theme {
    /**
     * The kinds choose their targets, as in a campaign, and a third of the faults move to workers.
     */
    MIXED,
    WORKERS,
    /** The first fault causes an election, for which another can wait. */
    ELECTION,
    /** The first fault splits the managers in half. */
    HALVES
  }

  TimelineDraw(TimelinePlan plan, TimelineKinds kinds, long seed) {
    this.plan = plan;
    this.kinds = kinds;
    this.random = new RandomStreams(seed).stream("timeline");
    this.hasLongFaults = random.nextBoolean();
    this.theme =
        any(
            List.of(
                Theme.MIXED,
                Theme.MIXED,
                Theme.WORKERS,
                Theme.WORKERS,
                Theme.ELECTION,
                Theme.ELECTION,
                Theme.HALVES));
  }

  FaultTimeline timeline() {
    List<TimelineEntry> timed = timedFaults();
    var entries = new ArrayList<>(timed);
    List<String> moments = moments();
    // A single fault can only wait for what a command or the test causes.
    boolean hasCause = plan.moments.isPresent() || !plan.commands.isEmpty();
    if (plan.maxFaults == 1 && hasCause && !moments.isEmpty() && random.nextInt(4) == 0) {
      entries.clear();
    }
    while (!moments.isEmpty() && entries.size() < plan.maxFaults) {
      String moment = moments.remove(random.nextInt(moments.size()));
      entries.add(waitingFault(moment, "fault-" + (entries.size() + 1)));
    }
    entries.addAll(commands(timed));
    return new FaultTimeline(entries, Optional.of(plan.cluster));
  }

  /**
   * Draws the moments that faults wait for. Most moments rarely come, so most are kept. An
   * acknowledgement nearly always comes and its fault would hide the others, so by default it is
   * often dropped.
   */
  private List<String> moments() {
    var moments = new ArrayList<>(plan.moments.orElse(MOMENTS));
    moments.removeIf(_ -> random.nextInt(5) == 0);
    if (plan.moments.isEmpty() && (plan.commands.isEmpty() || random.nextInt(3) > 0)) {
      moments.remove(Situations.ACKNOWLEDGED);
    }
    return moments;
  }

  private List<TimelineEntry> timedFaults() {
    List<SwarmPlan.Kind> enabled = StepDraws.enabled(kinds.all(), random);
    // The lower of two draws leaves room for faults that wait, and keeps more clusters at work.
    int most = random.nextInt(plan.maxFaults);
    int count = 1 + Math.min(most, random.nextInt(plan.maxFaults));
    var faults = new ArrayList<TimelineEntry>();
    while (faults.size() < count) {
      String id = "fault-" + (faults.size() + 1);
      if (faults.isEmpty() && theme == Theme.ELECTION && plan.targets.isEmpty()) {
        faults.addAll(series(any(kinds.abrupt()), List.of(Target.Group.LEADER), id));
      } else if (faults.isEmpty() && theme == Theme.HALVES && kinds.partition().isPresent()) {
        faults.add(
            series(kinds.partition().get(), List.of(), id).getFirst().doing(any(kinds.halves())));
      } else if (!kinds.ofWorkers().isEmpty()
          && (theme == Theme.WORKERS || random.nextInt(3) == 0)) {
        faults.addAll(series(any(kinds.ofWorkers()), WORKERS, id));
      } else {
        faults.addAll(series(any(enabled), plan.targets, id));
      }
    }
    return faults.subList(0, Math.min(plan.maxFaults, faults.size()));
  }

  private List<TimelineEntry> series(SwarmPlan.Kind kind, List<Target> targets, String id) {
    Step first = step(kind, targets, id, StepDraws.grain(random.nextLong(MINUTE)));
    var faults = new ArrayList<TimelineEntry>();
    for (Step step :
        StepDraws.series(
            kind, first, Long.MAX_VALUE, random, (next, at) -> step(kind, targets, next, at))) {
      faults.add(entry(kind, step, hasLongFaults && random.nextInt(4) > 0, Optional.empty()));
    }
    return faults;
  }

  private TimelineEntry waitingFault(String situation, String id) {
    boolean election = situation.equals(Situations.CANDIDATE);
    List<Target> targets = plan.targets;
    if (targets.isEmpty() && random.nextInt(6) > 0) {
      targets = List.of(election ? TimelineEntry.CANDIDATE : Target.Group.LEADER);
    }
    SwarmPlan.Kind kind = any(kinds.abrupt());
    long delayNanos =
        StepDraws.grain(DELAYS.getOrDefault(situation, OTHER_DELAY).drawWhole(random));
    var moment = new Moment(situation, random.nextInt(5) > 0 ? 1 : random.nextInt(2, 4));
    return entry(kind, step(kind, targets, id, delayNanos), false, Optional.of(moment));
  }

  /** Draws a fault on one of the targets or, without any, on those of its kind. */
  private Step step(SwarmPlan.Kind kind, List<Target> targets, String id, long atNanos) {
    Supplier<Step> draw =
        () -> StepDraws.read(plan.cluster, kind.template().draw(random), id, atNanos);
    Step step = draw.get();
    boolean permanent = FaultCatalogue.has(step.action(), FaultKind.Trait.PERMANENT);
    if (targets.isEmpty()
        || TimelineKinds.isWritten(kind)
        || !TimelineKinds.hasOneTarget(step.action())
        || (permanent && plan.targets.isEmpty())) {
      return step;
    }
    Target target = any(targets);
    for (int i = 0; i < MAX_REDRAWS && lacksProcess(target, step.action()); i++) {
      step = draw.get();
    }
    return step.doing(ActionTargets.mapped(step.action(), _ -> target));
  }

  private static boolean lacksProcess(Target target, Action action) {
    return action instanceof NodeFault.OfProcesses fault
        && fault
            .only()
            .filter(one -> one != KubeProgram.KUBELET && one != KubeProgram.ENGINE)
            .isPresent()
        && !target.equals(TimelineEntry.CANDIDATE)
        && !KubernetesArbitraries.isControlPlane(target);
  }

  private TimelineEntry entry(
      SwarmPlan.Kind kind, Step step, boolean isLong, Optional<Moment> moment) {
    boolean written = TimelineKinds.isWritten(kind);
    Role role = written ? Role.WRITTEN_FAULT : Role.FAULT;
    long lengthNanos = 0;
    if (written && step.forNanos().isPresent()) {
      role = Role.WRITTEN_LENGTH;
      lengthNanos = step.forNanos().get();
    } else if (step.action().endsByItself()) {
      lengthNanos =
          Math.clamp(
              step.forNanos().orElseGet(() -> StepDraws.grain(length(isLong))),
              plan.minNanos,
              plan.maxNanos);
    }
    var requests = new ArrayList<String>();
    if (!plan.kinds.isEmpty()) {
      requests.add("the kind \"" + kind + "\"");
    }
    if (!plan.targets.isEmpty() && !written) {
      requests.add("the target \"" + ActionTargets.of(step.action()).getFirst() + "\"");
    }
    if (plan.moments.isPresent() && moment.isPresent()) {
      requests.add("the moment \"" + moment.get().situation() + "\"");
    }
    var origin = new Origin(step.id().orElseThrow(), role, requests, 0);
    var entry =
        new TimelineEntry(step.atNanos(), step.action(), lengthNanos, moment, Optional.of(origin));
    return written ? entry : entry.onWorkload(TimelineEntry.WORKLOAD);
  }

  /**
   * Draws the length of a fault. A long fault is in the last quarter of the range. The others
   * favour short lengths, since most timeouts are less than a minute.
   */
  private long length(boolean isLong) {
    long min = plan.minNanos;
    long max = plan.maxNanos;
    if (isLong) {
      return random.nextLong(max - (max - min) / 4, max + 1);
    }
    return random.nextBoolean()
        ? Range.durations(min, max, true).drawWhole(random)
        : random.nextLong(min, Math.min(max, min + MINUTE) + 1);
  }

  private List<TimelineEntry> commands(List<TimelineEntry> faults) {
    var commands = new ArrayList<TimelineEntry>();
    int count = plan.commands.isEmpty() ? 0 : 1 + random.nextInt(plan.maxCommands);
    for (long atNanos :
        LongStream.generate(() -> commandTime(any(faults))).limit(count).sorted().toArray()) {
      int number = commands.size() + 1;
      String template = any(plan.commands);
      Step step = plan.command(template, number, random);
      Role role = step.mayFail() ? Role.OPTIONAL_COMMAND : Role.COMMAND;
      var origin =
          new Origin(
              "command-" + number,
              role,
              List.of("the command \"" + Passwords.hide(template) + "\""),
              number);
      commands.add(
          new TimelineEntry(atNanos, step.action(), 0, Optional.empty(), Optional.of(origin)));
    }
    return commands;
  }

  /**
   * A command starts at any time, during a fault, or so that it is in flight when a fault begins.
   */
  private long commandTime(TimelineEntry fault) {
    return StepDraws.grain(
        switch (random.nextInt(5)) {
          case 0, 1 -> random.nextLong(MINUTE);
          case 2, 3 -> random.nextLong(fault.startNanos(), fault.endNanos() + 1);
          default -> Math.max(0, fault.startNanos() - random.nextLong(10 * MILLISECOND));
        });
  }

  private <T> T any(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}
