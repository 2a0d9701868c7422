package dev.swarmsim.simulator.machine.check;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Consumer;

/**
 * The checks of one Raft group. Passes each event to the {@link RaftHistory}, then to the checks.
 */
public final class RaftChecks {
  private final RaftHistory history;
  private final List<RaftCheck> checks = new ArrayList<>();
  private final StepReaders<RaftCheck> ofSteps = new StepReaders<>();

  /**
   * Creates a group without checks.
   *
   * @param electionTimeoutNanos the longest election timeout of its members
   */
  public RaftChecks(long electionTimeoutNanos) {
    this.history = new RaftHistory(electionTimeoutNanos);
  }

  /** Creates a group with all checks. */
  public static RaftChecks all(long electionTimeoutNanos, Consumer<CheckFailure> failures) {
    var checks = new RaftChecks(electionTimeoutNanos);
    checks.enable(RaftRule.STATE_MACHINE_SAFETY, failures);
    EnumSet.complementOf(EnumSet.of(RaftRule.STATE_MACHINE_SAFETY))
        .forEach(rule -> checks.enable(rule, failures));
    return checks;
  }

  /**
   * Adds a check, before the first member starts. {@link RaftRule#STATE_MACHINE_SAFETY} must be the
   * first, because it records the committed entries for the others.
   */
  public void enable(RaftRule rule, Consumer<CheckFailure> failures) {
    RaftCheck check = rule.create(history, failures);
    checks.add(check);
    ofSteps.add(check, check.readsSteps());
  }

  /** Passes every start and step to an observer too, after the checks that are enabled so far. */
  public void observedBy(RaftCheck observer) {
    checks.add(observer);
    ofSteps.add(observer, observer.readsSteps());
  }

  public RaftHistory history() {
    return history;
  }

  /** Dispatches the start of a member. */
  public void started(RaftStart start) {
    history.started(start);
    checks.forEach(check -> check.started(start));
  }

  /** Dispatches a step, and returns its set of {@link StepTrait}s for {@link StepReaders#of}. */
  public int stepped(RaftStep step) {
    int traits = history.stepped(step);
    List<RaftCheck> readers = ofSteps.of(traits);
    for (int i = 0; i < readers.size(); i++) {
      readers.get(i).stepped(step);
    }
    return traits;
  }

  /**
   * Records that a member's writes up to {@code number} are durable, even if it is never notified.
   */
  public void synced(String node, long number) {
    history.synced(node, number);
  }

  /** Dispatches a change of members or links, or the end of the run. */
  public void changed(GroupLinks links) {
    checks.forEach(check -> check.worldChanged(links));
  }

  /** Dispatches a skip of quiet time. */
  public void skipped(long fromNanos, long toNanos) {
    checks.forEach(check -> check.skipped(fromNanos, toNanos));
  }
}
