package dev.swarmsim.testkit.raft;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.host.SnapshotWriter;
import dev.swarmsim.raft.host.StateMachine;
import dev.swarmsim.simulator.machine.FaultEffect;
import dev.swarmsim.testkit.raft.AppliedCommands.Applied;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Applies the commands of a run to single state machines, without Raft. This finds the cause where
 * the members show only that they differ, and finds it in runs in which they happened to agree.
 */
final class ReplayChecks<M extends StateMachine> {
  private static final int MAX_SNAPSHOTS = 12;

  private final GroupSetup<M> setup;
  private final List<Applied> commands;
  private final List<Applied> reference = new ArrayList<>();
  private final Object initial;

  /** Replays the commands on a new state machine, which is the reference for all checks. */
  ReplayChecks(GroupSetup<M> setup, List<Applied> commands) {
    this.setup = setup;
    this.commands = commands;
    M machine = setup.newMachine();
    try {
      initial = setup.state().apply(machine);
      commands.forEach(command -> reference.add(apply(machine, command)));
    } finally {
      GroupSetup.close(machine);
    }
  }

  /** Returns the state after that many commands. */
  Object stateAfter(int count) {
    return count == 0 ? initial : reference.get(count - 1).state();
  }

  /** Returns the commands that changed the state. */
  List<Applied> changes() {
    return IntStream.range(0, commands.size())
        .filter(i -> !Objects.equals(stateAfter(i), stateAfter(i + 1)))
        .mapToObj(reference::get)
        .toList();
  }

  /** Checks that a later command changes no result, which members keep for retries. */
  void checkResultsStay() {
    withMachine(machine -> {
      var results = new ArrayList<ByteString>();
      var copies = new ArrayList<ByteString>();
      for (Applied command : commands) {
        results.add(machine.apply(command.index(), command.command()));
        copies.add(ByteString.copyFrom(results.getLast().asReadOnlyByteBuffer()));
      }
      for (int i = 0; i < results.size(); i++) {
        if (!results.get(i).equals(copies.get(i))) {
          throw new GroupFinding(
              GroupFinding.DETERMINISTIC,
              "%s returned %s, and a later command changed those bytes. Does the result wrap a buffer that is used again? Return a copy"
                  .formatted(
                      GroupFinding.show(commands.get(i).command()),
                      GroupFinding.show(copies.get(i))));
        }
      }
    });
  }

  /**
   * Returns a finding with its cause, if state machines share objects: one's state then changes
   * while only others work.
   */
  GroupFinding withSharedObjects(GroupFinding found) {
    M original = setup.newMachine();
    M restored = setup.newMachine();
    try {
      commands.forEach(command -> apply(original, command));
      ByteString snapshot = original.snapshot();
      restored.restore(snapshot);
      List<?> before = Arrays.asList(setup.state().apply(original), setup.state().apply(restored));
      withMachine(other -> {
        other.restore(snapshot);
        commands.forEach(command -> apply(other, command));
      });
      boolean same =
          before.equals(
              Arrays.asList(setup.state().apply(original), setup.state().apply(restored)));
      return same
          ? found
          : new GroupFinding(
              found.check(),
              "the state of one state machine changed while only another one restored a snapshot"
                  + " and applied commands. Do they share objects, such as through a static"
                  + " field?");
    } catch (RuntimeException e) {
      // The commands may be invalid in the state that they have left, so this proves nothing.
      return found;
    } finally {
      GroupSetup.close(original);
      GroupSetup.close(restored);
    }
  }

  void checkDeterministic() {
    // A state machine that reads the clock must not get the same time twice.
    long millis = System.currentTimeMillis();
    while (System.currentTimeMillis() == millis) {
      Thread.onSpinWait();
    }
    withMachine(machine ->
        differenceFrom(machine, 0)
            .ifPresent(text -> {
              throw new GroupFinding(
                  GroupFinding.DETERMINISTIC,
                  "two new state machines applied the same commands, and on the second "
                      + text
                      + ". Does it use a clock, random numbers, static fields or the order"
                      + " of identity hashes?");
            }));
  }

  /** Restores snapshots from several points, and compares what follows. */
  void checkSnapshots() {
    int every = Math.max(1, Math.ceilDiv(commands.size(), MAX_SNAPSHOTS));
    withMachine(source -> {
      for (int count = 1; count <= commands.size(); count++) {
        apply(source, commands.get(count - 1));
        if (count % every == 0 || count == commands.size()) {
          ByteString snapshot = source.snapshot();
          checkRestore(
              snapshot,
              count,
              0,
              "a new state machine restored it",
              "Does the snapshot omit a field?");
          checkRestore(
              snapshot,
              count,
              count / 2,
              "a state machine with an older state restored it",
              "Does restoring keep a part of the old state?");
        }
      }
    });
    for (int count = every; count < commands.size(); count += every) {
      checkCapture(count);
    }
  }

  private void checkCapture(int count) {
    withMachine(source -> {
      if (source.hosted().streams()) {
        commands
            .subList(0, count)
            .forEach(command -> source.apply(command.index(), command.command()));
        SnapshotWriter writer = source.hosted().capture();
        commands
            .subList(count, commands.size())
            .forEach(command -> source.apply(command.index(), command.command()));
        ByteString.Output out = ByteString.newOutput();
        try {
          writer.writeTo(out);
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
        checkRestore(
            out.toByteString(),
            count,
            0,
            "it was written after more commands and restored",
            "Does captureSnapshot share a mutable structure with the state?");
      }
    });
  }

  private void checkRestore(
      ByteString snapshot, int count, int appliedBefore, String how, String hint) {
    withMachine(machine -> {
      commands
          .subList(0, appliedBefore)
          .forEach(command -> machine.apply(command.index(), command.command()));
      machine.restore(snapshot);
      differenceFrom(machine, count)
          .ifPresent(text -> {
            throw new GroupFinding(
                GroupFinding.SNAPSHOT_RESTORES,
                "a snapshot was taken after %s, %s, and then %s. %s"
                    .formatted(FaultEffect.count(count, "command"), how, text, hint));
          });
    });
  }

  /** Compares what the members saw with the reference. */
  void checkMembers() {
    for (int i = 0; i < commands.size(); i++) {
      Applied applied = commands.get(i);
      applied
          .differenceTo(reference.get(i))
          .ifPresent(text -> {
            throw new GroupFinding(
                GroupFinding.REPLICAS_AGREE,
                "on %s %s, which a single state machine has after the same commands"
                    .formatted(applied.member(), text));
          });
    }
  }

  /**
   * Compares a state machine with the reference after that many commands, and after each later one.
   */
  private Optional<String> differenceFrom(M machine, int count) {
    Object state = setup.state().apply(machine);
    if (!Objects.equals(state, stateAfter(count))) {
      return Optional.of("its state is " + GroupFinding.showBoth(state, stateAfter(count)));
    }
    for (Applied expected : reference.subList(count, reference.size())) {
      Optional<String> difference = apply(machine, expected).differenceTo(expected);
      if (difference.isPresent()) {
        return difference;
      }
    }
    return Optional.empty();
  }

  private Applied apply(M machine, Applied command) {
    ByteString result = machine.apply(command.index(), command.command());
    return new Applied(
        "a single state machine",
        command.index(),
        command.command(),
        result,
        setup.state().apply(machine));
  }

  private void withMachine(Consumer<M> use) {
    M machine = setup.newMachine();
    try {
      use.accept(machine);
    } finally {
      GroupSetup.close(machine);
    }
  }
}
