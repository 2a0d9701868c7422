package dev.swarmsim.simulator.check;

import dev.swarmsim.raft.Effect;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Checks election safety (Raft, figure 3): at most one leader is elected in a term. */
final class OneLeaderPerTerm implements StepCheck {
  private final TreeMap<Long, String> leaders = new TreeMap<>();
  private final Consumer<Violation> violations;

  /** Caches the last leader checked, which takes most leader steps. */
  private String lastNode = "";

  private long lastTerm;

  OneLeaderPerTerm(SharedHistory shared, Consumer<Violation> violations) {
    this.violations = violations;
  }

  @Override
  public boolean readsIdleSteps() {
    return false;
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
    if (step.raft().term() == lastTerm && step.node().equals(lastNode)) {
      return;
    }
    lastNode = step.node();
    lastTerm = step.raft().term();
    String first = leaders.putIfAbsent(lastTerm, lastNode);
    if (first != null && !first.equals(step.node())) {
      violations.accept(
          new Violation(
              name(),
              step.timeNanos(),
              "%s and %s both lead term %d".formatted(first, lastNode, lastTerm)));
    }
  }
}
