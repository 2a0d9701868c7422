package dev.swarmsim.simulator.check;

import dev.swarmsim.raft.Entry;
import java.util.List;
import java.util.function.Consumer;

/**
 * Checks log matching (Raft, figure 3): two logs that hold an entry with the same index and term
 * are identical up to that entry.
 */
final class LogMatching implements StepCheck {
  private record Seen(long print, String node) {}

  private final ByPosition<Seen> seen = new ByPosition<>();
  private final SharedHistory shared;
  private final Consumer<Violation> violations;

  LogMatching(SharedHistory shared, Consumer<Violation> violations) {
    this.shared = shared;
    this.violations = violations;
  }

  @Override
  public List<StepKind> readsSteps() {
    return List.of(StepKind.ENTRIES);
  }

  @Override
  public String name() {
    return "log-matching";
  }

  @Override
  public void stepped(MemberStep step) {
    Fingerprints log = shared.log(step.node());
    List<Entry> entries = step.entries();
    for (int i = 0; i < entries.size(); i++) {
      compare(step, log, entries.get(i));
    }
  }

  private void compare(MemberStep step, Fingerprints log, Entry entry) {
    if (!log.covers(entry.index()) || log.term(entry.index()) != entry.term()) {
      return;
    }
    long print = log.print(entry.index());
    Seen first = seen.get(entry.index(), entry.term());
    if (first == null) {
      seen.add(entry.index(), entry.term(), new Seen(print, step.node()));
    } else if (first.print() != print) {
      violations.accept(
          new Violation(
              name(),
              step.timeNanos(),
              "%s and %s both hold entry %d of term %d, but their logs differ at or before it"
                  .formatted(first.node(), step.node(), entry.index(), entry.term())));
    }
  }
}
