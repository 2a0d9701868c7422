package dev.swarmsim.simulator.check;

import dev.swarmsim.raft.RaftNode;
import java.util.List;
import java.util.function.Consumer;

/**
 * Checks state machine safety (Raft, figure 3): no two members commit different entries at the same
 * index. Also records the committed entries in {@link SharedHistory}.
 */
final class StateMachineSafety implements StepCheck {
  /** The commit index of each member, in a mutable one-element array. */
  private final PerNode<long[]> checked;

  private final SharedHistory shared;
  private final Consumer<Violation> violations;

  StateMachineSafety(SharedHistory shared, Consumer<Violation> violations) {
    this.checked = shared.perNode();
    this.shared = shared;
    this.violations = violations;
  }

  @Override
  public List<StepKind> readsSteps() {
    return List.of(StepKind.COMMIT);
  }

  @Override
  public String name() {
    return "state-machine-safety";
  }

  @Override
  public void started(MemberStart start) {
    checked.put(start.node(), new long[1]);
  }

  @Override
  public void stepped(MemberStep step) {
    long[] known = checked.get(step.node());
    long from = known[0];
    long commit = step.raft().commitIndex();
    if (commit <= from) {
      return;
    }
    known[0] = commit;
    Fingerprints log = shared.log(step.node());
    // Fingerprints are chained, so one that matches covers all before it.
    long recorded = Math.min(commit, shared.committedIndex());
    SharedHistory.Committed last = shared.committedAt(recorded);
    if (last != null && log.covers(recorded) && log.print(recorded) == last.print()) {
      from = Math.max(from, recorded);
    }
    for (long index = from + 1; index <= commit; index++) {
      compare(step, log, index);
    }
  }

  private void compare(MemberStep step, Fingerprints log, long index) {
    if (!log.covers(index)) {
      return;
    }
    SharedHistory.Committed known = shared.committedAt(index);
    if (known != null && known.print() != log.print(index)) {
      violations.accept(
          new Violation(
              name(),
              step.timeNanos(),
              "two histories: %s committed entry %d in term %d, %s committed another in term %d"
                  .formatted(known.by(), index, known.term(), step.node(), log.term(index))));
    }
    if (known == null && index == shared.committedIndex() + 1) {
      shared.commit(committed(step, index, log), step.raft());
    }
  }

  private static SharedHistory.Committed committed(MemberStep step, long index, Fingerprints log) {
    RaftNode raft = step.raft();
    return new SharedHistory.Committed(
        index, log.term(index), log.print(index), step.node(), raft.term());
  }
}
