package dev.swarmsim.simulator.machine.check;

import java.util.List;
import java.util.function.Consumer;

/**
 * Checks that a running member's term, commit index and applied index never decrease, and that it
 * applies only committed entries. A restarted member begins from its durable state.
 */
final class MonotonicState implements RaftCheck {
  private static final class Last {
    private long term;
    private long commit;
    private long applied;
  }

  private final PerNode<Last> members;
  private final Consumer<CheckFailure> failures;

  MonotonicState(RaftHistory history, Consumer<CheckFailure> failures) {
    this.members = history.perNode();
    this.failures = failures;
  }

  @Override
  public List<StepTrait> readsSteps() {
    return List.of(StepTrait.ROLE, StepTrait.COMMIT);
  }

  @Override
  public String name() {
    return "monotonic-state";
  }

  @Override
  public void started(RaftStart start) {
    var last = new Last();
    // A restart may lose unsynced state; other checks cover what had to be durable.
    last.term = start.durable().hardState().term();
    members.put(start.node(), last);
  }

  @Override
  public void stepped(RaftStep step) {
    Last last = members.get(step.node());
    last.term = grown(step, "term", last.term, step.raft().term());
    last.commit = grown(step, "commit index", last.commit, step.raft().commitIndex());
    last.applied = grown(step, "applied index", last.applied, step.raft().appliedIndex());
    if (last.applied > last.commit) {
      failures.accept(
          new CheckFailure(
              name(),
              step.timeNanos(),
              "%s applied entry %d although only entries up to %d are committed"
                  .formatted(step.node(), last.applied, last.commit)));
    }
  }

  private long grown(RaftStep step, String what, long before, long now) {
    if (now < before) {
      failures.accept(
          new CheckFailure(
              name(),
              step.timeNanos(),
              "the %s of %s went back from %d to %d".formatted(what, step.node(), before, now)));
    }
    return now;
  }
}
