package dev.swarmsim.simulator.swarm;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.run.cluster.WorkloadStatus;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Tracks which services are short of running containers.
 *
 * <p>A service becomes short when it loses a container and has fewer than it should, so neither its
 * creation nor scaling makes it short. A container counts if it runs and passes its health check,
 * also on a node that is cut off. Jobs are left out. Within a window of 30 s only six lines are
 * printed, and a summary for the rest, because an update or a restart loop changes the state with
 * every task.
 */
final class ServiceStatus implements WorkloadStatus {
  private static final long WINDOW_NANOS = 30_000_000_000L;
  private static final int MAX_LINES = 6;
  private static final int MAX_NAMES = 3;

  /** By name. Looked up only. */
  private final Map<String, Counts> services = new HashMap<>();

  private final SortedSet<String> changed = new TreeSet<>();
  private final SortedSet<String> lacking = new TreeSet<>();
  private long windowEndNanos = Long.MAX_VALUE;
  private int lines;
  private int omitted;

  private enum State {
    WHOLE("whole again"),
    SHORT("short"),
    DOWN("down");

    private final String text;

    State(String text) {
      this.text = text;
    }
  }

  private static final class Counts {
    /** The number of tasks that should run on each node; only for a global service. */
    private final Map<String, Integer> tasksByNode = new HashMap<>();

    private Service service;
    private State state = State.WHOLE;
    private int running;

    /** Change of {@link #running} since the last report. */
    private int gained;

    long desired() {
      return service.getSpec().hasGlobal()
          ? tasksByNode.size()
          : service.getSpec().getReplicated().getReplicas();
    }

    State next() {
      if (running >= desired() || (state == State.WHOLE && gained >= 0)) {
        return State.WHOLE;
      }
      // A service that was down stays so in the log until it is whole.
      return running == 0 || state == State.DOWN ? State.DOWN : State.SHORT;
    }

    void count(Task task, int by) {
      if (task.getDesiredState().getNumber() <= TaskState.RUNNING_VALUE
          && service.getSpec().hasGlobal()) {
        tasksByNode.merge(task.getNodeId(), by, (a, b) -> a + b == 0 ? null : a + b);
      }
    }
  }

  void committed(StoreCommit commit) {
    for (StoreEvent<?> event : commit.events()) {
      event.about(ObjectKind.SERVICE).ifPresent(this::serviceChanged);
    }
    for (StoreEvent<?> event : commit.events()) {
      event.about(ObjectKind.TASK).ifPresent(this::taskChanged);
    }
  }

  private void serviceChanged(StoreEvent<Service> event) {
    String name = ObjectKind.SERVICE.name(event.object());
    if (event.after().isEmpty()) {
      services.remove(name);
      changed.remove(name);
      lacking.remove(name);
    } else if (!event.object().hasJobStatus()) {
      services.computeIfAbsent(name, _ -> new Counts()).service = event.after().get();
      changed.add(name);
    }
  }

  private void taskChanged(StoreEvent<Task> event) {
    String name = event.object().getServiceAnnotations().getName();
    Counts counts = services.get(name);
    if (counts != null && counts.service.getId().equals(event.object().getServiceId())) {
      event.before().ifPresent(task -> counts.count(task, -1));
      event.after().ifPresent(task -> counts.count(task, 1));
      changed.add(name);
    }
  }

  void containersChanged(String service, int by, int running) {
    Counts counts = services.get(service);
    if (counts != null) {
      counts.running = running;
      counts.gained += by;
      changed.add(service);
    }
  }

  /** Returns the lines for the changes since the last call, all of which happened at this time. */
  @Override
  public List<Line> changes(long timeNanos) {
    if (changed.isEmpty()) {
      return List.of();
    }
    var entered = new EnumMap<State, List<String>>(State.class);
    for (String name : changed) {
      Counts counts = services.get(name);
      State next = counts.next();
      if (next != counts.state) {
        entered.computeIfAbsent(next, _ -> new ArrayList<>()).add(name);
        var _ = next == State.WHOLE ? lacking.remove(name) : lacking.add(name);
      }
      counts.state = next;
      counts.gained = 0;
    }
    changed.clear();
    var result = new ArrayList<Line>();
    entered.forEach((state, names) -> {
      windowEndNanos = Math.min(windowEndNanos, timeNanos + WINDOW_NANOS);
      if (lines >= MAX_LINES) {
        omitted += names.size();
      } else {
        List<String> texts =
            names.size() > MAX_NAMES
                ? List.of(several(names, state.text))
                : names.stream().map(name -> one(name, state.text)).toList();
        texts.forEach(text -> result.add(new Line(state == State.WHOLE, text)));
        lines += texts.size();
      }
    });
    return List.copyOf(result);
  }

  /** Returns when {@link #summary} is due. */
  @Override
  public long windowEndNanos() {
    return windowEndNanos;
  }

  /** Ends the window, and returns the present state if changes in it were left out. */
  @Override
  public Optional<Line> summary() {
    int more = omitted;
    windowEndNanos = Long.MAX_VALUE;
    lines = 0;
    omitted = 0;
    if (more == 0) {
      return Optional.empty();
    }
    String now =
        switch (lacking.size()) {
          case 0 -> "no service is short";
          case 1 -> one(lacking.first(), State.SHORT.text);
          default -> several(List.copyOf(lacking), State.SHORT.text);
        };
    return Optional.of(
        new Line(lacking.isEmpty(), "after " + Prose.count(more, "more change") + ", " + now));
  }

  private String one(String name, String state) {
    Counts counts = services.get(name);
    return "%s is %s: %s of %s running"
        .formatted(name, state, counts.running, Prose.count(counts.desired(), "task"));
  }

  private static String several(List<String> names, String state) {
    return "%s are %s: %s"
        .formatted(Prose.count(names.size(), "service"), state, Prose.list(names));
  }
}
