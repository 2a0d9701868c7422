package dev.swarmsim.simulator.advice.plan;

import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.rehearsal.Runs;
import dev.swarmsim.simulator.advice.rehearsal.ServiceImpact;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.ArrayList;
import java.util.List;

/** Words what the runs of a {@link Forecast} do to one object. */
public final class ChangeText {

  private ChangeText() {}

  static Block.Entry entry(Runs<ObjectChange> runs, Forecast forecast) {
    ObjectChange change = Forecast.shown(runs);

    return new Block.Entry(
        change.operation().sign(),
        change.kind() + " " + change.name(),
        forecast.worst().wording().settings(change),
        effects(runs, forecast));
  }

  private static List<Block.Paragraph> effects(Runs<ObjectChange> runs, Forecast forecast) {
    ObjectChange change = Forecast.shown(runs);
    PlanWording wording = forecast.worst().wording();
    var effects = new ArrayList<Block.Paragraph>();
    List<Runs<Rollout>> outcomes = Forecast.outcomes(runs);
    if (outcomes.isEmpty() && !runs.isAll()) {
      effects.add(new Block.Paragraph(Tone.WARNING, "only " + runs.share()));
    }
    for (Runs<Rollout> same : outcomes) {
      Rollout rollout = same.worst(Rollout.BY_HARM);
      wording
          .course(same, change.operation())
          .ifPresent(text ->
              effects.add(
                  new Block.Paragraph(
                      rollout.isInterrupted() ? Tone.WARNING : Tone.PLAIN, same.qualify(text))));
      if (rollout.ending() != Rollout.Ending.CONVERGED) {
        effects.add(
            new Block.Paragraph(
                forecast.isToBlame(rollout) && rollout.reason().doubt().isEmpty()
                    ? Tone.BAD
                    : Tone.WARNING,
                same.qualify(ending(rollout, forecast) + ": " + rollout.reason().text())));
      }
    }
    effects.addAll(wording.warnings(runs));
    wording.remarks(runs).forEach(text -> effects.add(new Block.Paragraph(Tone.PLAIN, text)));
    forecast
        .withoutNewImage(change)
        .ifPresent(rollout ->
            effects.add(
                new Block.Paragraph(
                    Tone.WARNING,
                    "if the image cannot be pulled, " + wording.withoutImage(rollout))));
    return effects;
  }

  /** Returns the parts that count the tasks or pods of a rollout, such as "2 pods replaced". */
  public static List<String> counts(Rollout rollout) {
    ServiceImpact impact = rollout.impact();
    var parts = new ArrayList<String>();
    addCount(parts, rollout.replaced(), impact.unit(), "replaced");
    addCount(parts, impact.started().size() - rollout.replaced(), impact.unit(), "started");
    addCount(parts, impact.stopped().size() - rollout.replaced(), impact.unit(), "stopped");
    return parts;
  }

  /**
   * Describes some runs that ended alike.
   *
   * @param counts those of the worst; at least one
   * @param startTime says where the time of a start comes from
   */
  public static String course(Runs<Rollout> runs, List<String> counts, String startTime) {
    Rollout rollout = runs.worst(Rollout.BY_HARM);
    ServiceImpact impact = rollout.impact();
    var parts = new ArrayList<>(counts);
    addCount(parts, impact.before() - impact.stopped().size(), impact.unit(), "untouched");
    parts.add(
        runs.duration(one -> one.impact().durationNanos())
            + (impact.started().isEmpty() ? "" : " " + startTime));
    if (!impact.stopped().isEmpty() && rollout.desired() > 0) {
      parts.add(impact.lowPoint());
    }
    List<Long> running = runs.range(one -> one.impact().after());
    return (runs.grouped(List::of, Rollout::counts).size() > 1 ? "at worst " : "")
        + String.join(", ", parts)
        + (running.getFirst().equals(running.getLast())
            ? ""
            : "; %s to %s run in the end".formatted(running.getFirst(), running.getLast()));
  }

  /**
   * Adds a part such as "2 pods replaced", unless the count is 0. Only the first part names the
   * unit.
   */
  public static void addCount(List<String> parts, int count, String unit, String what) {
    if (count > 0) {
      parts.add(
          (parts.isEmpty() ? Prose.count(count, unit) : Integer.toString(count)) + " " + what);
    }
  }

  static String ending(Rollout rollout, Forecast forecast) {
    return forecast.worst().wording().ending(rollout)
        + (forecast.isToBlame(rollout) || rollout.reason().doubt().isPresent()
            ? ""
            : ", as before");
  }
}
