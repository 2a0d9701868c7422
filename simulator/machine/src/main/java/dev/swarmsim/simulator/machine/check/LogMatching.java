package dev.swarmsim.simulator.machine.check;

import dev.swarmsim.raft.Entry;
import java.util.List;
import java.util.function.Consumer;

/**
 * Checks log matching (Raft, figure 3): two logs that hold an entry with the same index and term
 * are identical up to that entry.
 */
final class LogMatching implements RaftCheck {
  private record Seen(long print, String node) {}

  private final ByPosition<Seen> seen = new ByPosition<>();
  private final RaftHistory history;
  private final Consumer<CheckFailure> failures;

  LogMatching(RaftHistory history, Consumer<CheckFailure> failures) {
    this.history = history;
    this.failures = failures;
  }

  @Override
  public List<StepTrait> readsSteps() {
    return List.of(StepTrait.ENTRIES);
  }

  @Override
  public String name() {
    return "log-matching";
  }

  @Override
  public void stepped(RaftStep step) {
    Fingerprints log = history.log(step.node());
    List<Entry> entries = step.entries();
    for (int i = 0; i < entries.size(); i++) {
      compare(step, log, entries.get(i));
    }
  }

  private void compare(RaftStep step, Fingerprints log, Entry entry) {
    if (!log.covers(entry.index()) || log.term(entry.index()) != entry.term()) {
      return;
    }
    long print = log.print(entry.index());
    Seen first = seen.get(entry.index(), entry.term());
    if (first == null) {
      seen.add(entry.index(), entry.term(), new Seen(print, step.node()));
    } else if (first.print() != print) {
      failures.accept(
          new CheckFailure(
              name(),
              step.timeNanos(),
              "%s and %s both hold entry %d of term %d, but their logs differ at or before it"
                  .formatted(first.node(), step.node(), entry.index(), entry.term())));
    }
  }
}
