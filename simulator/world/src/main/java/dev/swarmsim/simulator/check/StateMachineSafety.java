package dev.swarmsim.simulator.check;

import dev.swarmsim.raft.RaftNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Checks state machine safety (Raft, figure 3): no two members commit different entries at the same
 * index. Also records the committed entries in {@link SharedHistory}.
 */
final class StateMachineSafety implements StepCheck {
  /** Looked up only, never iterated. */
  private final Map<String, Long> checked = new HashMap<>();

  private final SharedHistory shared;
  private final Consumer<Violation> violations;

  StateMachineSafety(SharedHistory shared, Consumer<Violation> violations) {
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
    checked.put(start.node(), 0L);
  }

  @Override
  public void stepped(MemberStep step) {
    long from = checked.getOrDefault(step.node(), 0L);
    long commit = step.raft().commitIndex();
    if (commit <= from) {
      return;
    }
    checked.put(step.node(), commit);
    Fingerprints log = shared.log(step.node());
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
