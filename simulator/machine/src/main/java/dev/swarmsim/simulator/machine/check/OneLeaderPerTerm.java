package dev.swarmsim.simulator.machine.check;

import dev.swarmsim.raft.Effect;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Checks election safety (Raft, figure 3): at most one leader is elected in a term. */
final class OneLeaderPerTerm implements RaftCheck {
  private final TreeMap<Long, String> leaders = new TreeMap<>();
  private final Consumer<CheckFailure> failures;

  OneLeaderPerTerm(RaftHistory history, Consumer<CheckFailure> failures) {
    this.failures = failures;
  }

  @Override
  public List<StepTrait> readsSteps() {
    return List.of(StepTrait.ROLE);
  }

  @Override
  public String name() {
    return "one-leader-per-term";
  }

  @Override
  public void stepped(RaftStep step) {
    if (step.raft().role() != Effect.Role.LEADER) {
      return;
    }
    long term = step.raft().term();
    String first = leaders.putIfAbsent(term, step.node());
    if (first != null && !first.equals(step.node())) {
      failures.accept(
          new CheckFailure(
              name(),
              step.timeNanos(),
              "%s and %s both lead term %d".formatted(first, step.node(), term)));
    }
  }
}
