package dev.swarmsim.simulator.check;

import dev.swarmsim.raft.watch.StepWatch;
import java.util.function.Consumer;

/**
 * Checks every step of a member against Raft's rules. This finds a broken rule even in a run where
 * it causes no damage.
 */
final class RaftSteps implements StepCheck {
  private final PerNode<StepWatch> members;
  private final Consumer<Violation> violations;
  private MemberStep present;

  RaftSteps(SharedHistory shared, Consumer<Violation> violations) {
    this.members = shared.perNode();
    this.violations = violations;
  }

  @Override
  public String name() {
    return "raft-steps";
  }

  @Override
  public void started(MemberStart start) {
    members.put(start.node(), new StepWatch(this::report));
  }

  @Override
  public void stepped(MemberStep step) {
    present = step;
    members.get(step.node()).stepped(step.raft(), step.input(), step.effects());
  }

  private void report(String what) {
    violations.accept(new Violation(name(), present.timeNanos(), present.node() + " " + what));
  }
}
