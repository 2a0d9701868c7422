package dev.swarmsim.simulator.machine.check;

import java.util.List;
import java.util.function.Consumer;

/**
 * Checks leader completeness (Raft, figure 3): an entry committed in a term is in the log of every
 * leader of a later term.
 */
final class LeaderCompleteness implements RaftCheck {
  private final RaftHistory history;
  private final Consumer<CheckFailure> failures;

  LeaderCompleteness(RaftHistory history, Consumer<CheckFailure> failures) {
    this.history = history;
    this.failures = failures;
  }

  @Override
  public List<StepTrait> readsSteps() {
    return List.of(StepTrait.ROLE);
  }

  @Override
  public String name() {
    return "leader-completeness";
  }

  @Override
  public void stepped(RaftStep step) {
    if (step.electsLeader()) {
      compare(step);
    }
  }

  private void compare(RaftStep step) {
    long term = step.raft().term();
    long index = history.committedIndex();
    RaftHistory.Committed newest = history.committedAt(index);
    while (newest != null && newest.inTerm() >= term) {
      index--;
      newest = history.committedAt(index);
    }
    Fingerprints log = history.log(step.node());
    boolean complete =
        newest == null
            || index < step.raft().log().firstIndex()
            || (log.covers(index) && log.print(index) == newest.print());
    if (!complete) {
      failures.accept(
          new CheckFailure(
              name(),
              step.timeNanos(),
              "%s leads term %d without entry %d, which %s committed in term %d"
                  .formatted(step.node(), term, index, newest.by(), newest.inTerm())));
    }
  }
}
