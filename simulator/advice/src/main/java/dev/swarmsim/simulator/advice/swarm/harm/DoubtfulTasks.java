package dev.swarmsim.simulator.advice.swarm.harm;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.RestartPolicy;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.Observation;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Impact;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Shortfalls;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.engine.imported.NodeContents;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Finds the tasks that run on the copy, and that may not run in the real swarm. */
public record DoubtfulTasks(SwarmState before, SwarmState after) {
  /**
   * Returns the doubts about tasks on nodes that may lack an image or a path, as another node does.
   *
   * @param level of the service in the end
   * @param available whether a node can take a task that another has rejected
   */
  public List<Observation> onUntriedNodes(
      Service service, List<Task> started, Observation.Level level, Predicate<Node> available) {
    NodeContents contents = before.unknowns().contents();
    TaskSpec spec = service.getSpec().getTask();
    if (!contents.restricts(spec)) {
      return List.of();
    }
    boolean hasOtherPlace =
        Shortfalls.eligibleNodes(after, service).stream()
            .map(after::node)
            .anyMatch(node -> available.test(node) && contents.suffices(spec, node.getId()));
    if (hasOtherPlace) {
      return List.of();
    }
    var seen = new ArrayList<Observation>();
    for (Task task : started) {
      String node = after.name(task.getNodeId());
      Optional<String> need = contents.untried(task.getSpec(), task.getNodeId());
      if (need.isPresent()) {
        seen.addAll(
            doubt(
                service,
                level,
                1,
                "other nodes lack " + need.get(),
                "%s on %s, which no task has tried there".formatted(need.get(), node)));
      }
    }
    return List.copyOf(seen);
  }

  /**
   * Returns the doubt about tasks that a reboot may complete. dockerd stops their containers with
   * SIGTERM. A task that is still assigned afterwards fails if its container was removed meanwhile,
   * as on the copy. Otherwise the exit code 0 completes it, and on-failure starts no other.
   */
  List<Observation> afterReboot(Impact impact, Observation.Level level, Set<String> rebootedIds) {
    int completed = 0;
    for (Task task : impact.stopped()) {
      boolean wasAssigned =
          after
              .store()
              .get(ObjectKind.TASK, task.getId())
              .map(last -> last.getStatus().getState() == TaskState.FAILED)
              .orElse(true);
      if (wasAssigned
          && rebootedIds.contains(task.getNodeId())
          && Defaults.restartCondition(task.getSpec()) == RestartPolicy.Condition.ON_FAILURE
          && mayExitWithZero(task)) {
        completed++;
      }
    }
    return completed == 0
        ? List.of()
        : doubt(
            impact.service(),
            level,
            completed,
            "the restart condition on-failure does not restart a program that exits with 0; use the"
                + " condition any",
            "the exit code of " + impact.name() + " at a shutdown, which may be 0");
  }

  private boolean mayExitWithZero(Task task) {
    var codes = new HashSet<Integer>();
    for (Task earlier : before.store().tasksOfService(task.getServiceId())) {
      boolean sameImage =
          earlier
              .getSpec()
              .getContainer()
              .getImage()
              .equals(task.getSpec().getContainer().getImage());
      if (sameImage && earlier.getStatus().getState() == TaskState.SHUTDOWN) {
        codes.add(earlier.getStatus().getExitCode());
      }
    }
    return codes.isEmpty() || codes.contains(0);
  }

  private List<Observation> doubt(
      Service service, Observation.Level level, int missing, String reason, String doubt) {
    if (before.assumptions().rulesOut(Optional.of(doubt))) {
      return List.of();
    }
    var without =
        new Observation.Level(Math.max(0, level.ready() - missing), level.desired(), false);
    return List.of(
        new Observation.DoubtfulReplicas(
            SwarmState.subject(service),
            without,
            Harm.Reason.of(reason).dependingOn(Optional.of(doubt))));
  }
}
