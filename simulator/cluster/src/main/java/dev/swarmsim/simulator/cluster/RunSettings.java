package dev.swarmsim.simulator.cluster;

import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.machine.raft.RaftMembers;
import dev.swarmsim.simulator.run.Reroll;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.scenario.NetworkModel;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * How a scenario is run or served. The supported {@code RunOptions} convert to it.
 *
 * @param seed the seed of all random streams; empty for the scenario's seed
 * @param wire the message transport; empty for the scenario's wire
 * @param members creates the Raft members; a test may supply one with a planted bug
 * @param options those that only some orchestrators read
 * @param trace receives each trace record as a line, if present
 * @param observers receive the events of the run
 * @param untilNanos virtual time at which to stop early, in nanoseconds
 * @param marks whether to count coverage marks even if the scenario expects none
 * @param reroll when to reseed the random streams; empty for never
 */
public record RunSettings(
    OptionalLong seed,
    Optional<NetworkModel.Wire> wire,
    RaftMembers members,
    List<ClusterOption> options,
    Optional<Consumer<String>> trace,
    List<ClusterObserver> observers,
    OptionalLong untilNanos,
    boolean marks,
    Optional<Reroll> reroll) {
  /** Runs the scenario as written, with the real Raft implementation. */
  public static final RunSettings DEFAULT =
      new RunSettings(
          OptionalLong.empty(),
          Optional.empty(),
          RaftNode::new,
          List.of(),
          Optional.empty(),
          List.of(),
          OptionalLong.empty(),
          false,
          Optional.empty());

  public RunSettings {
    options = List.copyOf(options);
    observers = List.copyOf(observers);
  }

  /** Returns a copy with another seed. */
  public RunSettings withSeed(long other) {
    return new RunSettings(
        OptionalLong.of(other),
        wire,
        members,
        options,
        trace,
        observers,
        untilNanos,
        marks,
        reroll);
  }

  /** Returns a copy with another wire. */
  public RunSettings withWire(NetworkModel.Wire other) {
    return new RunSettings(
        seed, Optional.of(other), members, options, trace, observers, untilNanos, marks, reroll);
  }

  /** Returns a copy with another factory for Raft members. */
  public RunSettings withMembers(RaftMembers other) {
    return new RunSettings(seed, wire, other, options, trace, observers, untilNanos, marks, reroll);
  }

  /** Returns a copy with an additional option. */
  public RunSettings with(ClusterOption option) {
    return new RunSettings(
        seed, wire, members, plus(options, option), trace, observers, untilNanos, marks, reroll);
  }

  /** Returns a copy that sends trace lines to a consumer. */
  public RunSettings withTrace(Consumer<String> lines) {
    return new RunSettings(
        seed, wire, members, options, Optional.of(lines), observers, untilNanos, marks, reroll);
  }

  /** Returns a copy with an additional observer. */
  public RunSettings watchedBy(ClusterObserver observer) {
    return new RunSettings(
        seed, wire, members, options, trace, plus(observers, observer), untilNanos, marks, reroll);
  }

  /** Returns a copy without observers and trace, for another run. */
  public RunSettings unwatched() {
    return new RunSettings(
        seed, wire, members, options, Optional.empty(), List.of(), untilNanos, marks, reroll);
  }

  /** Returns a copy that stops early. Later checks remain undecided. */
  public RunSettings until(long timeNanos) {
    return new RunSettings(
        seed, wire, members, options, trace, observers, OptionalLong.of(timeNanos), marks, reroll);
  }

  /** Returns a copy that counts coverage marks. */
  public RunSettings countingMarks() {
    return new RunSettings(
        seed, wire, members, options, trace, observers, untilNanos, true, reroll);
  }

  /** Returns a copy that reseeds the random streams. */
  public RunSettings rerolled(Reroll other) {
    return new RunSettings(
        seed, wire, members, options, trace, observers, untilNanos, marks, Optional.of(other));
  }

  /** Returns a copy with an observer that passes on each line of the run's log as it occurs. */
  public RunSettings loggedTo(Consumer<RunLogLine> log) {
    return watchedBy(
        new ClusterObserver() {
          @Override
          public void logged(RunLogLine line) {
            log.accept(line);
          }
        });
  }

  /** Returns the options of one type. */
  public <T extends ClusterOption> Stream<T> options(Class<T> type) {
    return options.stream().filter(type::isInstance).map(type::cast);
  }

  private static <T> List<T> plus(List<T> list, T added) {
    return Stream.concat(list.stream(), Stream.of(added)).toList();
  }
}
