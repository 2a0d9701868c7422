package dev.swarmsim.simulator.run;

import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.scheduler.leader.LoopFactory;
import dev.swarmsim.simulator.check.CustomCheck;
import dev.swarmsim.simulator.check.CustomChecks;
import dev.swarmsim.simulator.check.SwarmObserver;
import dev.swarmsim.simulator.cluster.ClusterOption;
import dev.swarmsim.simulator.cluster.RunSettings;
import dev.swarmsim.simulator.explain.ExplainRecorder;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.swarm.SwarmOption;
import dev.swarmsim.simulator.why.Chronicle;
import dev.swarmsim.simulator.world.MemberFactory;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Options for running a scenario.
 *
 * @param seed the seed of all random streams; empty for the scenario's seed
 * @param wire the message transport; empty for the scenario's wire
 * @param members creates the Raft members; a test may supply one with a planted bug
 * @param loops the leader's control loops besides the dispatcher; empty for all of them
 * @param trace receives each trace record as a line, if present
 * @param chronicle the deprecated form of {@link #explainRecorder}
 * @param observers receive the events of the run
 * @param untilNanos virtual time at which to stop early, in nanoseconds
 * @param marks whether to count coverage marks even if the scenario expects none
 * @param reroll when to reseed the random streams; empty for never
 */
@SuppressWarnings("deprecation")
public record RunOptions(
    OptionalLong seed,
    Optional<NetworkModel.Wire> wire,
    MemberFactory members,
    Optional<List<LoopFactory>> loops,
    Optional<Consumer<String>> trace,
    Optional<Chronicle> chronicle,
    List<Observer> observers,
    OptionalLong untilNanos,
    boolean marks,
    Optional<Reroll> reroll) {
  /** Runs the scenario as written, with the real Raft implementation. */
  public static final RunOptions DEFAULT =
      new RunOptions(
          OptionalLong.empty(),
          Optional.empty(),
          RaftNode::new,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          List.of(),
          OptionalLong.empty(),
          false,
          Optional.empty());

  public RunOptions {
    loops = loops.map(List::copyOf);
    observers = List.copyOf(observers);
  }

  /** Returns a builder initialized with these options. */
  public RunOptionsBuilder but() {
    return new RunOptionsBuilder(this);
  }

  /** Returns a copy with another seed. */
  public RunOptions withSeed(long other) {
    return but().seed(other).build();
  }

  /** Returns a copy with another wire. */
  public RunOptions withWire(NetworkModel.Wire other) {
    return but().wire(other).build();
  }

  /** Returns a copy with another factory for Raft members. */
  public RunOptions withMembers(MemberFactory other) {
    return but().members(other).build();
  }

  /** Returns a copy that sends trace lines to a consumer. */
  public RunOptions withTrace(Consumer<String> lines) {
    return but().trace(lines).build();
  }

  /**
   * Returns a copy that records the reasons that {@code explain} shows.
   *
   * <p>Internal: not a supported API.
   */
  public RunOptions explainedBy(ExplainRecorder recorder) {
    return withChronicle(new Chronicle(recorder));
  }

  /**
   * Returns the recorder from {@link #explainedBy}.
   *
   * <p>Internal: not a supported API.
   */
  public Optional<ExplainRecorder> explainRecorder() {
    return chronicle.map(Chronicle::recorder);
  }

  /**
   * Returns a copy that collects explanations in a chronicle.
   *
   * @deprecated use {@link #explainedBy}
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester")
  public RunOptions withChronicle(Chronicle value) {
    return but().chronicle(value).build();
  }

  /** Returns a copy with an observer that passes on each line of the run's log as it occurs. */
  public RunOptions loggedTo(Consumer<RunLogLine> log) {
    return watchedBy(logObserver(log));
  }

  /** Returns a copy with an additional observer. */
  public RunOptions watchedBy(Observer observer) {
    return but().watchedBy(observer).build();
  }

  /** Returns a copy with an additional observer of Raft members and transactions. */
  public RunOptions watchedBy(SwarmObserver observer) {
    return watchedBy(Observer.of(observer));
  }

  /**
   * Returns a copy with an additional check, which runs whichever checks the scenario names.
   *
   * @param check returns a new instance on each call
   */
  public RunOptions checkedBy(Supplier<? extends CustomCheck> check) {
    return watchedBy(new AddedCheck(CustomChecks.kind(check)));
  }

  /**
   * Returns the same options as our own code reads them.
   *
   * <p>Internal: not a supported API.
   */
  public RunSettings toSettings() {
    var settings =
        new RunSettings(
            seed,
            wire,
            members::make,
            loops.<ClusterOption>map(SwarmOption.Loops::new).stream().toList(),
            trace,
            explainRecorder().map(ExplainRecorder::observers).orElse(List.of()),
            untilNanos,
            marks,
            reroll);
    for (Observer observer : observers) {
      settings =
          observer instanceof AddedCheck(var kind)
              ? settings.with(new SwarmOption.AddedCheck(kind))
              : settings.watchedBy(new ReleasedObserver(observer));
    }
    return settings;
  }

  static Observer logObserver(Consumer<RunLogLine> log) {
    return new Observer() {
      @Override
      public void logged(RunLogLine line) {
        log.accept(line);
      }
    };
  }

  /** Returns a copy that stops early. Later checks remain undecided. */
  public RunOptions until(long timeNanos) {
    return but().until(timeNanos).build();
  }
}
