package dev.swarmsim.simulator.run;

import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.machine.raft.RaftMembers;
import dev.swarmsim.simulator.run.cluster.ClusterCheck;
import dev.swarmsim.simulator.run.cluster.ClusterOption;
import dev.swarmsim.simulator.scenario.NetworkModel;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * How a scenario is run or served.
 *
 * @param seed the seed of all random streams; empty for the scenario's seed
 * @param wire the message transport; empty for the scenario's wire
 * @param members creates the Raft members; a test may supply one with a planted bug
 * @param clusterOptions those that only some orchestrators read
 * @param trace receives each trace record as a line, if present
 * @param observers receive the events of the run
 * @param untilNanos virtual time at which to stop early, in nanoseconds
 * @param marks whether to count coverage marks even if the scenario expects none
 * @param reroll when to reseed the random streams; empty for never
 */
public record RunOptions(
    OptionalLong seed,
    Optional<NetworkModel.Wire> wire,
    RaftMembers members,
    List<ClusterOption> clusterOptions,
    Optional<Consumer<String>> trace,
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
          List.of(),
          Optional.empty(),
          List.of(),
          OptionalLong.empty(),
          false,
          Optional.empty());

  public RunOptions {
    clusterOptions = List.copyOf(clusterOptions);
    observers = List.copyOf(observers);
  }

  /** Returns a copy with another seed. */
  public RunOptions withSeed(long other) {
    return new RunOptions(
        OptionalLong.of(other),
        wire,
        members,
        clusterOptions,
        trace,
        observers,
        untilNanos,
        marks,
        reroll);
  }

  /** Returns a copy with another wire. */
  public RunOptions withWire(NetworkModel.Wire other) {
    return new RunOptions(
        seed,
        Optional.of(other),
        members,
        clusterOptions,
        trace,
        observers,
        untilNanos,
        marks,
        reroll);
  }

  /** Returns a copy with another factory for Raft members. */
  public RunOptions withMembers(RaftMembers other) {
    return new RunOptions(
        seed, wire, other, clusterOptions, trace, observers, untilNanos, marks, reroll);
  }

  /** Returns a copy with an additional option. */
  public RunOptions with(ClusterOption option) {
    return new RunOptions(
        seed,
        wire,
        members,
        plus(clusterOptions, option),
        trace,
        observers,
        untilNanos,
        marks,
        reroll);
  }

  /**
   * Returns a copy with an additional check, which runs whichever checks the scenario names.
   *
   * @param check returns a new instance on each call
   */
  public RunOptions checkedBy(Supplier<? extends ClusterCheck> check) {
    return with(new ClusterOption.AddedCheck(check));
  }

  /** Returns a copy that sends trace lines to a consumer. */
  public RunOptions withTrace(Consumer<String> lines) {
    return new RunOptions(
        seed,
        wire,
        members,
        clusterOptions,
        Optional.of(lines),
        observers,
        untilNanos,
        marks,
        reroll);
  }

  /** Returns a copy with an additional observer. */
  public RunOptions watchedBy(Observer observer) {
    return new RunOptions(
        seed,
        wire,
        members,
        clusterOptions,
        trace,
        plus(observers, observer),
        untilNanos,
        marks,
        reroll);
  }

  /** Returns a copy without observers and trace, for another run. */
  public RunOptions unwatched() {
    return new RunOptions(
        seed,
        wire,
        members,
        clusterOptions,
        Optional.empty(),
        List.of(),
        untilNanos,
        marks,
        reroll);
  }

  /** Returns a copy that stops early. Later checks remain undecided. */
  public RunOptions until(long timeNanos) {
    return new RunOptions(
        seed,
        wire,
        members,
        clusterOptions,
        trace,
        observers,
        OptionalLong.of(timeNanos),
        marks,
        reroll);
  }

  /** Returns a copy that counts coverage marks. */
  public RunOptions countingMarks() {
    return new RunOptions(
        seed, wire, members, clusterOptions, trace, observers, untilNanos, true, reroll);
  }

  /** Returns a copy that reseeds the random streams. */
  public RunOptions rerolled(Reroll other) {
    return new RunOptions(
        seed,
        wire,
        members,
        clusterOptions,
        trace,
        observers,
        untilNanos,
        marks,
        Optional.of(other));
  }

  /** Returns a copy with an observer that passes on each line of the run's log as it occurs. */
  public RunOptions loggedTo(Consumer<RunLogLine> log) {
    return watchedBy(
        new Observer() {
          @Override
          public void logged(RunLogLine line) {
            log.accept(line);
          }
        });
  }

  /** Returns the options of one type. */
  public <T extends ClusterOption> Stream<T> clusterOptions(Class<T> type) {
    return clusterOptions.stream().filter(type::isInstance).map(type::cast);
  }

  private static <T> List<T> plus(List<T> list, T added) {
    return Stream.concat(list.stream(), Stream.of(added)).toList();
  }
}
