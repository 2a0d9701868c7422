package dev.swarmsim.simulator.check;

import dev.swarmsim.raft.Effect;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Checks election safety (Raft, figure 3): at most one leader is elected in a term. */
final class OneLeaderPerTerm implements StepCheck {
  private final TreeMap<Long, String> leaders = new TreeMap<>();
  private final Consumer<Violation> violations;

  OneLeaderPerTerm(SharedHistory shared, Consumer<Violation> violations) {
    this.violations = violations;
  }

  @Override
  public List<StepKind> readsSteps() {
    return List.of(StepKind.ROLE);
  }

  @Override
  public String name() {
    return "one-leader-per-term";
  }

  @Override
  public void stepped(MemberStep step) {
    if (step.raft().role() != Effect.Role.LEADER) {
      return;
    }
    long term = step.raft().term();
    String first = leaders.putIfAbsent(term, step.node());
    if (first != null && !first.equals(step.node())) {
      violations.accept(
          new Violation(
              name(),
              step.timeNanos(),
              "%s and %s both lead term %d".formatted(first, step.node(), term)));
    }
  }
}
