package dev.swarmsim.simulator.check;

import java.util.List;
import java.util.function.Consumer;

/**
 * Checks leader completeness (Raft, figure 3): an entry committed in a term is in the log of every
 * leader of a later term.
 */
final class LeaderCompleteness implements StepCheck {
  private final SharedHistory shared;
  private final Consumer<Violation> violations;

  LeaderCompleteness(SharedHistory shared, Consumer<Violation> violations) {
    this.shared = shared;
    this.violations = violations;
  }

  @Override
  public List<StepKind> readsSteps() {
    return List.of(StepKind.ROLE);
  }

  @Override
  public String name() {
    return "leader-completeness";
  }

  @Override
  public void stepped(MemberStep step) {
    if (step.electsLeader()) {
      compare(step);
    }
  }

  private void compare(MemberStep step) {
    long term = step.raft().term();
    long index = shared.committedIndex();
    SharedHistory.Committed newest = shared.committedAt(index);
    while (newest != null && newest.inTerm() >= term) {
      index--;
      newest = shared.committedAt(index);
    }
    Fingerprints log = shared.log(step.node());
    boolean complete =
        newest == null
            || index < step.raft().log().firstIndex()
            || (log.covers(index) && log.print(index) == newest.print());
    if (!complete) {
      violations.accept(
          new Violation(
              name(),
              step.timeNanos(),
              "%s leads term %d without entry %d, which %s committed in term %d"
                  .formatted(step.node(), term, index, newest.by(), newest.inTerm())));
    }
  }
}
