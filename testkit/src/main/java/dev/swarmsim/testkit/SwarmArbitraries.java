package dev.swarmsim.testkit;

import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKind;
import dev.swarmsim.simulator.scenario.FaultKind.Trait;
import dev.swarmsim.simulator.scenario.NodeGroup;
import dev.swarmsim.simulator.scenario.Target;
import java.time.Duration;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/** jqwik arbitraries for clusters, faults and docker commands. */
public final class SwarmArbitraries {
  private static final int MAX_FAULTS = 6;
  private static final int MAX_PAUSE_SECONDS = 20;
  private static final int MAX_FAULT_SECONDS = 40;
  private static final int MAX_TIMELINE_SECONDS = 60;

  private SwarmArbitraries() {}

  /**
   * Generates clusters with at least one manager, up to the given sizes; shrinks to fewer nodes.
   *
   * @param maxManagers 1 or more
   * @param maxWorkers 0 or more
   */
  public static Arbitrary<ClusterLayout> clusters(int maxManagers, int maxWorkers) {
    return Combinators.combine(
            Arbitraries.integers().between(1, maxManagers),
            Arbitraries.integers().between(0, maxWorkers))
        .as((managers, workers) ->
            ClusterLayout.of(NodeGroup.of(managers), NodeGroup.of(workers), NodeGroup.of(0)));
  }

  /**
   * Generates up to six faults that preserve the quorum: each hits the leader, a follower, a
   * minority of managers, or workers. With one or two managers, a manager fault costs the quorum
   * while it lasts.
   */
  public static Arbitrary<FaultSchedule> schedules() {
    return schedules(
        Target.Group.LEADER,
        Target.Group.ONE_FOLLOWER,
        Target.Group.MINORITY,
        Target.Group.A_LIVE_WORKER,
        Target.Group.WORKERS);
  }

  /** Generates up to six faults on the given targets. */
  public static Arbitrary<FaultSchedule> schedules(Target... targets) {
    return schedulesOf(faults(Arbitraries.of(targets)));
  }

  static Arbitrary<FaultSchedule> schedulesOf(Arbitrary<FaultSchedule.Fault> faults) {
    return faults.list().ofMinSize(0).ofMaxSize(MAX_FAULTS).map(FaultSchedule::new);
  }

  /**
   * Generates one to six faults that may overlap and may take the quorum: each hits the leader,
   * one, most or all managers, or one or all workers.
   */
  public static Arbitrary<FaultTimeline> timelines() {
    return timelinesOf(actions(anyTarget()));
  }

  /**
   * Generates one to six faults on the given targets. Each starts within a minute, and lasts up to
   * a minute.
   */
  public static Arbitrary<FaultTimeline> timelines(Target... targets) {
    return timelinesOf(actions(Arbitraries.of(targets)));
  }

  /** Generates timelines of the given faults, for either orchestrator. */
  public static Arbitrary<FaultTimeline> timelinesOf(Arbitrary<? extends Action> faults) {
    Arbitrary<TimelineEntry> entries =
        Combinators.combine(
                seconds(0, MAX_TIMELINE_SECONDS), faults, seconds(1, MAX_TIMELINE_SECONDS))
            .as(TimelineEntry::of);
    return entries.list().ofMinSize(1).ofMaxSize(MAX_FAULTS).map(FaultTimeline::new);
  }

  static Arbitrary<Target> anyTarget() {
    return Arbitraries.of(
        Target.Group.LEADER,
        Target.Group.A_LIVE_MANAGER,
        Target.Group.A_LIVE_WORKER,
        Target.Group.MAJORITY,
        Target.Group.MANAGERS,
        Target.Group.WORKERS);
  }

  /** Generates one fault with a duration. */
  public static Arbitrary<FaultSchedule.Fault> faults(Arbitrary<? extends Target> targets) {
    return timed(actions(targets));
  }

  static Arbitrary<FaultSchedule.Fault> timed(Arbitrary<Action> actions) {
    return Combinators.combine(
            seconds(0, MAX_PAUSE_SECONDS), actions, seconds(1, MAX_FAULT_SECONDS))
        .as(FaultSchedule.Fault::new);
  }

  /**
   * Generates temporary faults: the kinds with {@link Trait#IN_TESTKIT}, such as crash, pause and
   * isolate.
   */
  public static Arbitrary<Action> actions(Arbitrary<? extends Target> targets) {
    return Arbitraries.oneOf(
        FaultCatalogue.kinds().stream()
            .filter(kind -> kind.has(Trait.IN_TESTKIT))
            .<Arbitrary<? extends Action>>map(kind -> samples(kind, targets))
            .toList());
  }

  private static Arbitrary<Action> samples(FaultKind<?> kind, Arbitrary<? extends Target> targets) {
    int count = kind.samples(Target.Group.ALL).size();
    return Combinators.combine(targets, Arbitraries.integers().between(0, count - 1))
        .as((target, index) -> kind.samples(target).get(index));
  }

  /**
   * Generates docker commands that create, scale, update or remove the named services. A command
   * may fail, for example if its service does not exist.
   */
  public static Arbitrary<String> operations(String... services) {
    Arbitrary<String> names = Arbitraries.of(services);
    Arbitrary<Integer> replicas = Arbitraries.integers().between(0, 5);
    return Arbitraries.oneOf(
        Combinators.combine(names, replicas)
            .as("service create --detach --name %s --replicas %s nginx"::formatted),
        Combinators.combine(names, replicas).as("service scale --detach %s=%s"::formatted),
        Combinators.combine(names, replicas)
            .as((name, number) ->
                "service update --detach --env-add N=%s %s".formatted(number, name)),
        names.map("service rm %s"::formatted));
  }

  private static Arbitrary<Duration> seconds(int least, int most) {
    return Arbitraries.integers().between(least, most).map(Duration::ofSeconds);
  }
}
