package dev.swarmsim.simulator.machine.check;

import dev.swarmsim.raft.RaftNode;
import java.util.List;
import java.util.function.Consumer;

/**
 * Checks state machine safety (Raft, figure 3): no two members commit different entries at the same
 * index. Also records the committed entries in {@link RaftHistory}.
 */
final class StateMachineSafety implements RaftCheck {
  /** The commit index of each member, in a mutable one-element array. */
  private final PerNode<long[]> checked;

  private final RaftHistory history;
  private final Consumer<CheckFailure> failures;

  StateMachineSafety(RaftHistory history, Consumer<CheckFailure> failures) {
    this.checked = history.perNode();
    this.history = history;
    this.failures = failures;
  }

  @Override
  public List<StepTrait> readsSteps() {
    return List.of(StepTrait.COMMIT);
  }

  @Override
  public String name() {
    return "state-machine-safety";
  }

  @Override
  public void started(RaftStart start) {
    checked.put(start.node(), new long[1]);
  }

  @Override
  public void stepped(RaftStep step) {
    long[] known = checked.get(step.node());
    long from = known[0];
    long commit = step.raft().commitIndex();
    if (commit <= from) {
      return;
    }
    known[0] = commit;
    Fingerprints log = history.log(step.node());
    // Fingerprints are chained, so one that matches covers all before it.
    long recorded = Math.min(commit, history.committedIndex());
    RaftHistory.Committed last = history.committedAt(recorded);
    if (last != null && log.covers(recorded) && log.print(recorded) == last.print()) {
      from = Math.max(from, recorded);
    }
    for (long index = from + 1; index <= commit; index++) {
      compare(step, log, index);
    }
  }

  private void compare(RaftStep step, Fingerprints log, long index) {
    if (!log.covers(index)) {
      return;
    }
    RaftHistory.Committed known = history.committedAt(index);
    if (known != null && known.print() != log.print(index)) {
      failures.accept(
          new CheckFailure(
              name(),
              step.timeNanos(),
              "two histories: %s committed entry %d in term %d, %s committed another in term %d"
                  .formatted(known.by(), index, known.term(), step.node(), log.term(index))));
    }
    if (known == null && index == history.committedIndex() + 1) {
      history.commit(committed(step, index, log), step.raft());
    }
  }

  private static RaftHistory.Committed committed(RaftStep step, long index, Fingerprints log) {
    RaftNode raft = step.raft();
    return new RaftHistory.Committed(
        index, log.term(index), log.print(index), step.node(), raft.term());
  }
}
