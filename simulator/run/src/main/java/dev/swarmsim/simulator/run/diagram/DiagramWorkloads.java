package dev.swarmsim.simulator.run.diagram;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/**
 * Writes the rows that count each service's tasks: how many are desired, how many the managers list
 * as running, and how many containers do run.
 */
public final class DiagramWorkloads {
  private final DiagramRows rows;

  /** By name; looked up only. */
  private final Map<String, Counts> workloads = new HashMap<>();

  /** The tasks as they were counted, by id; looked up only. */
  private final Map<String, Counted> tasks = new HashMap<>();

  private final Set<String> downNodes = new TreeSet<>();
  private final Set<String> changed = new TreeSet<>();

  private record Counted(String service, String nodeId, boolean desired, boolean running) {}

  private static final class Counts {
    private final Map<String, Integer> reportedByNode = new HashMap<>();
    private boolean exists;
    private OptionalLong replicas = OptionalLong.empty();
    private int desiredTasks;
    private int reported;
    private int containers;
  }

  public DiagramWorkloads(DiagramRows rows) {
    this.rows = rows;
  }

  /** Forgets the stored objects, before those of another store are counted. */
  public void clearObjects() {
    List.copyOf(tasks.keySet()).forEach(this::taskRemoved);
    List.copyOf(workloads.keySet()).forEach(this::serviceRemoved);
    downNodes.clear();
  }

  /**
   * Counts a service that exists.
   *
   * @param replicas empty if it needs as many as it has desired tasks
   */
  public void service(String name, OptionalLong replicas) {
    Counts counts = change(name);
    counts.exists = true;
    counts.replicas = replicas;
  }

  public void serviceRemoved(String name) {
    change(name).exists = false;
  }

  public void node(String id, boolean down) {
    if (down ? downNodes.add(id) : downNodes.remove(id)) {
      changed.addAll(workloads.keySet());
    }
  }

  public void task(String id, String service, String nodeId, boolean desired, boolean running) {
    taskRemoved(id);
    var counted = new Counted(service, nodeId, desired, running);
    tasks.put(id, counted);
    count(counted, 1);
  }

  public void taskRemoved(String id) {
    Counted before = tasks.remove(id);
    if (before != null) {
      count(before, -1);
    }
  }

  private void count(Counted task, int by) {
    Counts counts = change(task.service());
    counts.desiredTasks += task.desired() ? by : 0;
    if (task.running()) {
      counts.reported += by;
      counts.reportedByNode.merge(task.nodeId(), by, (a, b) -> a + b == 0 ? null : a + b);
    }
  }

  /**
   * Counts a container that has started or ended.
   *
   * @param task its name, such as {@code web.1}
   */
  public void container(String task, int by) {
    change(serviceOf(task)).containers += by;
  }

  public static String serviceOf(String task) {
    return task.substring(0, Math.max(0, task.lastIndexOf('.')));
  }

  private Counts change(String name) {
    changed.add(name);
    return workloads.computeIfAbsent(name, _ -> new Counts());
  }

  /** Writes the counts that have changed. */
  public void flush() {
    for (String name : changed) {
      Counts counts = workloads.get(name);
      if (counts.exists) {
        write(name, counts);
      } else {
        rows.remove("workload", name);
      }
      if (!counts.exists && counts.containers + counts.desiredTasks + counts.reported == 0) {
        workloads.remove(name);
      }
    }
    changed.clear();
  }

  private void write(String name, Counts counts) {
    // Like docker service ls, which leaves out the tasks on nodes that are down.
    int onDownNodes =
        downNodes.stream().mapToInt(id -> counts.reportedByNode.getOrDefault(id, 0)).sum();
    long desired = counts.replicas.orElse(counts.desiredTasks);
    rows.set("workload", name, List.of(desired, counts.reported - onDownNodes, counts.containers));
  }
}
