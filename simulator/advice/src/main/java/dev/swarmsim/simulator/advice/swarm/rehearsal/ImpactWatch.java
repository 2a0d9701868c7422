package dev.swarmsim.simulator.advice.swarm.rehearsal;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.runner.meter.ReplicaGauge;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Measures each service's running tasks, from its creation until it is closed. */
public final class ImpactWatch {
  private final Predicate<Task> counts;
  private final long startNanos;
  private final Map<String, Gauge> gauges = new TreeMap<>();
  private final Map<String, Long> markedDown = new TreeMap<>();
  private boolean closed;

  ImpactWatch(SwarmProbe probe, Predicate<Task> ignored, long startNanos) {
    this.counts = task -> probe.isRunning(task) && !ignored.test(task);
    this.startNanos = startNanos;
    StoreView store = probe.store();
    for (Service service : store.all(ObjectKind.SERVICE)) {
      gauges.put(
          service.getId(),
          new Gauge(
              service, store.tasksOfService(service.getId()).stream().filter(counts).toList()));
    }
  }

  /** Returns the impact so far on each service that changed or whose tasks did, by name. */
  public List<Impact> impacts() {
    return gauges.values().stream()
        .filter(gauge -> gauge.running.changedNanos() > 0)
        .map(Gauge::impact)
        .sorted(Comparator.comparing(Impact::name, NaturalOrder.INSTANCE))
        .toList();
  }

  /** Returns when nodes were first marked down, in virtual nanoseconds by node id. */
  public Map<String, Long> markedDown() {
    return new TreeMap<>(markedDown);
  }

  /** Stops measuring. */
  public void close() {
    closed = true;
  }

  boolean isClosed() {
    return closed;
  }

  void committed(StoreCommit commit) {
    var touched = new LinkedHashSet<Gauge>();

    for (StoreEvent<?> event : commit.events()) {
      if (event.object() instanceof Service service) {
        Gauge gauge = gauges.computeIfAbsent(service.getId(), _ -> new Gauge(service, List.of()));
        gauge.service = service;
        if (event.after().isEmpty()) {
          gauge.running.stopIf(_ -> true, commit.timeNanos());
        }
        touched.add(gauge);
      } else if (event.object() instanceof Task task && gauges.containsKey(task.getServiceId())) {
        Gauge gauge = gauges.get(task.getServiceId());
        gauge.apply(event.about(ObjectKind.TASK).orElseThrow(), commit.timeNanos());
        touched.add(gauge);
      } else if (event.object() instanceof Node node
          && isDown(node)
          && event.before().filter(old -> !isDown((Node) old)).isPresent()) {
        markedDown.putIfAbsent(node.getId(), commit.timeNanos());
      }
    }
    touched.forEach(gauge -> gauge.running.sample(commit.timeNanos()));
  }

  private static boolean isDown(Node node) {
    return node.getStatus().getState() == NodeStatus.State.DOWN;
  }

  /** Drops the tasks of stopped machines, which the managers notice only later. */
  void machinesChanged(long nowNanos) {
    for (Gauge gauge : gauges.values()) {
      if (gauge.running.stopIf(counts.negate(), nowNanos)) {
        gauge.running.sample(nowNanos);
      }
    }
  }

  /** The measurements of one service. */
  private final class Gauge {
    private final ReplicaGauge<Task> running;
    private Service service;
    private int failed;

    Gauge(Service service, List<Task> tasks) {
      this.service = service;
      this.running = new ReplicaGauge<>(tasks, Task::getId, startNanos);
    }

    void apply(StoreEvent<Task> event, long nowNanos) {
      Task task = event.object();
      running.update(task, event.after().isPresent() && counts.test(task), nowNanos);
      if (RestartLoops.isExit(event) && task.getStatus().getState() != TaskState.COMPLETE) {
        failed++;
      }
    }

    Impact impact() {
      return new Impact(
          service,
          running.levels(),
          running.stopped(),
          running.started(),
          running.lifetimes(),
          failed,
          running.gapNanos(),
          running.changedNanos());
    }
  }
}
