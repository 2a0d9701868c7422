package dev.swarmsim.simulator.advice.drift;

import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.plan.ObjectChange;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The differences between two imports of any orchestrator.
 *
 * @param uncertain the objects that may have been updated, and whose hidden values cannot be
 *     compared
 * @param doubts what could hide a change
 * @param unit "task" or "pod"
 * @param workload what these belong to
 * @param holder what has hidden values
 */
public record DriftReport(
    String from,
    String to,
    List<Difference> differences,
    List<String> uncertain,
    List<String> warnings,
    List<String> doubts,
    String unit,
    String workload,
    String holder) {
  /** How one object differs. */
  public record Difference(
      String kind,
      String name,
      ObjectChange.Operation operation,
      List<ObjectChange.Setting> settings,
      List<String> remarks) {}

  /**
   * Describes how the tasks or pods of one workload have moved, given the machine of each by its
   * id.
   */
  public static Optional<String> moves(
      String subject, Map<String, String> ran, Map<String, String> runs) {
    if (ran.equals(runs)) {
      return Optional.empty();
    }
    long started = runs.keySet().stream().filter(id -> !ran.containsKey(id)).count();
    return Optional.of(
        "%s: %s -> %s, %s of them new".formatted(subject, ran.size(), runs.size(), started)
            + only("; no longer on ", ran.values(), runs.values())
            + only("; now also on ", runs.values(), ran.values()));
  }

  private static String only(String start, Collection<String> machines, Collection<String> others) {
    var names = new TreeSet<String>(NaturalOrder.INSTANCE);
    names.addAll(machines);
    others.forEach(names::remove);
    return names.isEmpty() ? "" : start + Prose.list(names);
  }

  /** Returns whether an object differs; tasks that have moved or restarted do not count. */
  public boolean hasChanges() {
    return differences.size() > count(ObjectChange.Operation.RESCHEDULE);
  }

  private long count(ObjectChange.Operation operation) {
    return differences.stream().filter(one -> one.operation() == operation).count();
  }

  /** Returns the report. */
  public Advice advice() {
    var blocks = new ArrayList<Block>();
    if (!differences.isEmpty()) {
      blocks.add(new Block.Diff(differences.stream().map(DriftReport::entry).toList()));
    }
    warnings.forEach(text -> blocks.add(new Block.Paragraph(Tone.WARNING, text)));
    long moved = count(ObjectChange.Operation.RESCHEDULE);
    String verdict =
        (hasChanges()
                ? "%s added, %s changed, %s removed."
                    .formatted(
                        count(ObjectChange.Operation.ADD),
                        count(ObjectChange.Operation.CHANGE),
                        count(ObjectChange.Operation.REMOVE))
                : doubts.isEmpty() ? "No changes." : "No changes found.")
            + (moved == 0
                ? ""
                : " "
                    + Prose.capitalized(unit)
                    + "s of "
                    + Prose.count(moved, "unchanged " + workload)
                    + " have stopped or started.")
            + (uncertain.isEmpty()
                ? ""
                : " Hidden values of " + Prose.count(uncertain.size(), holder) + " may differ.");
    return new Advice(
            "What changed from " + from + " to " + to + "?",
            hasChanges() || !uncertain.isEmpty() ? Tone.WARNING : Tone.GOOD,
            verdict,
            blocks,
            new JsonObject()
                .put("from", from)
                .put("to", to)
                .put("changes", differences.stream().map(DriftReport::json).toList())
                .put("notComparable", uncertain)
                .put("warnings", warnings)
                .build(),
            Optional.empty())
        .dependingOn(hasChanges() ? List.of() : doubts);
  }

  private static Block.Entry entry(Difference difference) {
    return new Block.Entry(
        difference.operation().sign(),
        difference.kind() + " " + difference.name(),
        difference.settings().stream().map(ObjectChange.Setting::text).toList(),
        difference.remarks().stream().map(text -> new Block.Paragraph(Tone.PLAIN, text)).toList());
  }

  private static Map<String, Object> json(Difference difference) {
    return new JsonObject()
        .put("kind", difference.kind())
        .put("name", difference.name())
        .put("operation", Prose.word(difference.operation()))
        .put("settings", difference.settings().stream().map(ObjectChange.Setting::json).toList())
        .put("remarks", difference.remarks())
        .build();
  }
}
