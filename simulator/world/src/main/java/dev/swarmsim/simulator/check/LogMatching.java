package dev.swarmsim.simulator.check;

import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.LogPosition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Checks log matching (Raft, figure 3): two logs that hold an entry with the same index and term
 * are identical up to that entry.
 */
final class LogMatching implements StepCheck {
  private record Seen(long print, String node) {}

  // Looked up only, never iterated.
  private final Map<LogPosition, Seen> seen = new HashMap<>();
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
    for (Entry entry : step.entries()) {
      compare(step, entry);
    }
  }

  private void compare(MemberStep step, Entry entry) {
    Fingerprints log = shared.log(step.node());
    if (!log.covers(entry.index()) || log.term(entry.index()) != entry.term()) {
      return;
    }
    long print = log.print(entry.index());
    LogPosition position = entry.position();
    Seen first = seen.get(position);
    if (first == null) {
      seen.put(position, new Seen(print, step.node()));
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
