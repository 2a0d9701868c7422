package dev.swarmsim.simulator.check;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.quorum.QuorumRule;
import java.util.List;
import java.util.function.Consumer;

/**
 * Checks quorum intersection: an entry is committed only when more than half of the voters hold it,
 * so every later majority includes one of them. Counts durable copies, using the previously
 * committed membership.
 */
final class CommittedOnMajority implements StepCheck {
  private final SharedHistory shared;
  private final Consumer<Violation> violations;
  private long checked;

  CommittedOnMajority(SharedHistory shared, Consumer<Violation> violations) {
    this.shared = shared;
    this.violations = violations;
  }

  @Override
  public List<StepKind> readsSteps() {
    return List.of(StepKind.COMMIT);
  }

  @Override
  public String name() {
    return "committed-on-majority";
  }

  @Override
  public void started(MemberStart start) {
    // The initial state is committed by definition, and recovered entries were already checked.
    checked = Math.max(checked, start.durable().hardState().commit());
  }

  @Override
  public void stepped(MemberStep step) {
    while (checked < shared.committedIndex()) {
      checked++;
      count(step, checked);
    }
  }

  private boolean holds(Member voter, SharedHistory.Committed entry) {
    // An unsynced copy does not count: a crash could lose it.
    return shared.durableIndex(voter.id()) >= entry.index()
        && shared
            .logOf(voter.id())
            .filter(log -> log.covers(entry.index()) && log.print(entry.index()) == entry.print())
            .isPresent();
  }

  private void count(MemberStep step, long index) {
    Configuration configuration = shared.configuration();
    if (configuration.joint() || configuration.voters().isEmpty()) {
      return;
    }
    SharedHistory.Committed entry = shared.committedAt(index);
    List<Member> voters = configuration.voters();
    int holders = 0;
    for (Member voter : voters) {
      if (holds(voter, entry)) {
        holders++;
      }
    }
    // A single-member change may be committed by the old or the new membership.
    int needed = QuorumRule.MAJORITY.quorum(voters.size());
    boolean changing = step.raft().configuration().voters().size() != voters.size();
    if (holders < needed && !changing) {
      violations.accept(
          new Violation(
              name(),
              step.timeNanos(),
              "%s committed entry %d, which %d of %d managers hold; a majority is %d"
                  .formatted(step.node(), index, holders, voters.size(), needed)));
    }
  }
}
