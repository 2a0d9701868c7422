package dev.swarmsim.simulator.scenario.write;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.scenario.Claim;
import dev.swarmsim.simulator.scenario.Criterion;
import dev.swarmsim.simulator.scenario.Exercise;
import dev.swarmsim.simulator.scenario.Goal;
import dev.swarmsim.simulator.scenario.yaml.output.FlowMap;
import dev.swarmsim.simulator.scenario.yaml.output.YamlScalars;
import java.util.List;

/** Writes {@code exercise:}, as {@code ExerciseReader} reads it. */
final class ExerciseWriter {
  private final StringBuilder text = new StringBuilder("exercise:\n");

  private ExerciseWriter() {}

  static String section(Exercise exercise) {
    var writer = new ExerciseWriter();
    writer.write(exercise);
    exercise.answer().ifPresent(writer::write);
    return writer.text.toString();
  }

  private void write(Exercise exercise) {
    value("  title", exercise.title());
    value("  start", Durations.format(exercise.startNanos()));
    list("  ", "goals", exercise.goals().stream().map(ExerciseWriter::goal).toList());
    if (exercise.staysNanos() != Claim.STAYS_NANOS) {
      value("  stays", Durations.format(exercise.staysNanos()));
    }
    list("  ", "hints", exercise.hints().stream().map(YamlScalars::inFlow).toList());
    value("  cause", exercise.cause());
    list("  ", "faults", exercise.faults());
    list("  ", "gone", exercise.gone().stream().map(YamlScalars::inFlow).toList());
    list(
        "  ",
        "solution",
        exercise.solution().stream().map(line -> typed(new FlowMap(), line)).toList());
  }

  private void write(Exercise.Answer answer) {
    text.append("  answer:\n");
    value("    by", answer.by());
    text.append("    hints: ").append(answer.hints()).append('\n');
    value("    until", Durations.format(answer.untilNanos()));
    list(
        "    ",
        "lines",
        answer.lines().stream()
            .map(line -> typed(new FlowMap().duration("at", line.atNanos()), line))
            .toList());
  }

  private static String goal(Goal goal) {
    FlowMap map = new FlowMap().text("text", goal.text());
    FlowMap whole =
        switch (goal) {
          case Criterion one ->
              map.put(one.always() ? "always" : "if", YamlScalars.quoted(one.condition().text()));
          case Goal.Healthy _ -> map.put("ends", "healthy");
          case Goal.Keeps _ -> map.put("keeps", "all");
          case Goal.Reads reads ->
              map.put(reads.client(), YamlScalars.quoted(reads.command()))
                  .texts("shows", reads.shows())
                  .texts("lacks", reads.lacks());
        };
    return whole.texts("except", goal.except()).toString();
  }

  private static String typed(FlowMap map, Exercise.Line line) {
    return map.text("on", line.machine()).put("shell", YamlScalars.quoted(line.text())).toString();
  }

  private void value(String key, String value) {
    if (!value.isEmpty()) {
      text.append(key).append(": ").append(YamlScalars.inFlow(value)).append('\n');
    }
  }

  private void list(String indent, String key, List<String> items) {
    if (!items.isEmpty()) {
      text.append(indent).append(key).append(":\n");
      items.forEach(item -> text.append(indent).append("  - ").append(item).append('\n'));
    }
  }
}
