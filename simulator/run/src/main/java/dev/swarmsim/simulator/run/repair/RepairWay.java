package dev.swarmsim.simulator.run.repair;

import java.util.List;
import java.util.stream.Stream;

/**
 * The next steps of a repair.
 *
 * @param notes sentences to read before the steps, such as the writes that the steps lose
 */
public record RepairWay(List<String> notes, List<RepairStep> steps) {
  public static final RepairWay NONE = new RepairWay(List.of(), List.of());

  public RepairWay {
    notes = List.copyOf(notes);
    steps = List.copyOf(steps);
  }

  public boolean has(RepairStep.Kind kind) {
    return steps.stream().anyMatch(step -> step.kind() == kind);
  }

  /** Returns this way followed by another, with each note and step once. */
  public RepairWay then(RepairWay next) {
    return new RepairWay(
        Stream.concat(notes.stream(), next.notes.stream()).distinct().toList(),
        Stream.concat(steps.stream(), next.steps.stream()).distinct().toList());
  }

  public static RepairWay of(List<RepairStep> steps) {
    return new RepairWay(List.of(), steps);
  }

  public static RepairWay note(String sentence) {
    return new RepairWay(List.of(sentence), List.of());
  }
}
