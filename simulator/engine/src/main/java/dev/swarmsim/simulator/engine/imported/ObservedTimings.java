package dev.swarmsim.simulator.engine.imported;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.Resources;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.StoreSnapshot;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.TaskStatus;
import dev.swarmsim.simulator.scenario.Behaviour;
import dev.swarmsim.simulator.scenario.Distribution;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Infers from the task history which services start slowly or ignore SIGTERM. Both decide how long
 * an update takes.
 */
final class ObservedTimings {
  /** Below this, the default fits. */
  private static final long MIN_START_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Above this, the task has more likely waited for a node. */
  private static final long MAX_START_NANOS = TimeUnit.MINUTES.toNanos(2);

  /** A node gets its addresses on a task's networks within this time after the task is created. */
  private static final long ATTACH_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final int KILLED = 137;

  // By service id; looked up only, never iterated.
  private final Map<String, Long> startNanos = new HashMap<>();
  private final Set<List<String>> measuredImages = new HashSet<>();
  private final Set<String> ignoringSigterm = new HashSet<>();
  private final List<String> notes = new ArrayList<>();

  ObservedTimings(StoreSnapshot objects) {
    Map<String, Node> nodes =
        objects.getNodesList().stream().collect(Collectors.toMap(Node::getId, node -> node));
    var slow = new TreeSet<String>();
    var killed = new TreeSet<String>();
    objects.getTasksList().stream()
        .collect(Collectors.groupingBy(Task::getServiceId))
        .forEach((id, tasks) -> {
          String name = tasks.getFirst().getServiceAnnotations().getName();
          fastestStartNanos(tasks, nodes)
              .filter(nanos -> nanos >= MIN_START_NANOS && nanos <= MAX_START_NANOS)
              .ifPresent(nanos -> {
                startNanos.put(id, nanos);
                tasks.stream()
                    .filter(task -> showsStart(task, nodes))
                    .forEach(task -> measuredImages.add(List.of(id, image(task.getSpec()))));
                slow.add(name + " " + TimeUnit.NANOSECONDS.toSeconds(nanos) + "s");
              });
          if (tasks.stream()
              .map(Task::getStatus)
              .filter(status -> status.getState() == TaskState.SHUTDOWN)
              .max(Comparator.comparingLong(TaskStatus::getTimestamp))
              .filter(status -> status.getExitCode() == KILLED)
              .isPresent()) {
            ignoringSigterm.add(id);
            killed.add(name);
          }
        });
    if (!slow.isEmpty()) {
      notes.add("measured: time to start a task: " + ImportSummary.names(slow));
    }
    if (!killed.isEmpty()) {
      notes.add("measured: a stop takes the whole grace period: " + ImportSummary.names(killed));
    }
  }

  boolean hasMeasuredStart(Service service) {
    return measuredImages.contains(List.of(service.getId(), image(service.getSpec().getTask())));
  }

  private static String image(TaskSpec spec) {
    return spec.getContainer().getImage();
  }

  /**
   * Returns whether the time from a task's creation to its status is the time that it took to
   * start. It is not if the node has changed since: the task may have waited for the node, and an
   * agent that registers again, as after a change of leader, dates all running tasks again. A task
   * that competes for room may have waited for that. With a health check, the simulation adds the
   * interval itself.
   */
  private static boolean showsStart(Task task, Map<String, Node> nodes) {
    TaskSpec spec = task.getSpec();
    Node node = nodes.get(task.getNodeId());
    boolean competes =
        !spec.getReservations().equals(Resources.getDefaultInstance())
            || spec.getPlacement().getMaxReplicas() > 0
            || task.getEndpoint().getPortsList().stream()
                .anyMatch(port -> port.getPublishMode() == PortConfig.PublishMode.HOST);
    return task.getStatus().getState() == TaskState.RUNNING
        && node != null
        && node.getMeta().getUpdatedAt() <= task.getMeta().getCreatedAt() + ATTACH_NANOS
        && !competes
        && spec.getContainer().getHealthCheck().getTestCount() == 0;
  }

  private static Optional<Long> fastestStartNanos(List<Task> tasks, Map<String, Node> nodes) {
    return tasks.stream().collect(Collectors.groupingBy(ObservedBehaviours::slot)).values().stream()
        .flatMap(slot ->
            slot.stream()
                .filter(task -> showsStart(task, nodes))
                .map(task -> startNanos(task, slot)))
        .min(Comparator.naturalOrder());
  }

  /** A replacement first waits for the old task's end and, at most, the restart delay. */
  private static long startNanos(Task task, List<Task> slot) {
    long running = task.getStatus().getTimestamp();
    long released =
        slot.stream()
            .mapToLong(other -> other.getStatus().getTimestamp())
            .filter(time -> time < running)
            .reduce(task.getMeta().getCreatedAt(), Math::max);
    long delayed =
        task.getMeta().getCreatedAt()
            + (slot.size() > 1 ? Defaults.restartDelayNanos(task.getSpec()) : 0);
    return running - Math.max(released, delayed);
  }

  List<String> notes() {
    return notes;
  }

  Behaviour applyTo(Behaviour usual, Task task) {
    Long measured = startNanos.get(task.getServiceId());
    Behaviour.Stop stop =
        ignoringSigterm.contains(task.getServiceId())
            ? new Behaviour.Stop(usual.stop().takes(), Optional.of(true), usual.stop().killing())
            : usual.stop();
    return new Behaviour(
        usual.image(),
        usual.creation(),
        measured == null ? usual.start() : new Distribution.Fixed(measured),
        usual.starting(),
        stop,
        usual.exits(),
        usual.memory(),
        usual.health(),
        usual.logs());
  }
}
