package dev.swarmsim.simulator.machine.check;

import dev.swarmsim.raft.watch.StepWatch;
import java.util.function.Consumer;

/**
 * Checks every step of a member against Raft's rules. This finds a broken rule even in a run where
 * it causes no damage.
 */
final class RaftSteps implements RaftCheck {
  private final PerNode<StepWatch> members;
  private final Consumer<CheckFailure> failures;
  private RaftStep present;

  RaftSteps(RaftHistory history, Consumer<CheckFailure> failures) {
    this.members = history.perNode();
    this.failures = failures;
  }

  @Override
  public String name() {
    return "raft-steps";
  }

  @Override
  public void started(RaftStart start) {
    members.put(start.node(), new StepWatch(this::report));
  }

  @Override
  public void stepped(RaftStep step) {
    present = step;
    members.get(step.node()).stepped(step.raft(), step.input(), step.effects());
  }

  private void report(String what) {
    failures.accept(new CheckFailure(name(), present.timeNanos(), present.node() + " " + what));
  }
}
