package dev.swarmsim.simulator.report;

import static dev.swarmsim.simulator.report.Numbering.row;

import dev.swarmsim.scheduler.model.TaskState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Converts services and tasks to rows of a timeline's JSON. */
final class TaskRows {
  private final Numbering numbers;

  TaskRows(Numbering numbers) {
    this.numbers = numbers;
  }

  Object service(RunTimeline.ServiceStrip service) {
    return row(service.name(), numbers.events(service.events()));
  }

  static List<TaskState> states() {
    return Arrays.stream(TaskState.values())
        .filter(state -> state != TaskState.UNRECOGNIZED)
        .toList();
  }

  Object task(RunTimeline.TaskStrip task) {
    List<TaskState> states = states();
    var steps = new ArrayList<>();
    for (RunTimeline.TaskStep step : task.states()) {
      steps.addAll(
          row(
              numbers.time(step.timeNanos()),
              states.indexOf(step.state()),
              numbers.node(step.node()),
              step.desired() ? 1 : 0));
    }
    return row(
        task.id(),
        task.name(),
        numbers.service(task.service()),
        steps,
        task.goneNanos().map(numbers::time).orElse(-1L),
        numbers.events(task.events()));
  }
}
