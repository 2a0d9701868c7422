package dev.swarmsim.simulator.swarm;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.RestartPolicy;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.swarm.world.SimWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether a swarm has converged, and collects the explanations for services that have not.
 */
final class Convergence {
  private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Down nodes, elections, restarts and the longest back-off end long before. */
  private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(6);

  /** The scheduler looks at a new task within a second. */
  private static final long TURN_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final WorldStage stage;

  Convergence(WorldStage stage) {
    this.stage = stage;
  }

  /**
   * Waits for all services to converge. Returns one line for each problem that has no explanation.
   */
  List<String> unexplained() {
    long deadline = stage.nowNanos() + TIMEOUT_NANOS;
    while (stage.nowNanos() < deadline && !allConverged()) {
      stage.runFor(LOOK_NANOS);
    }
    Optional<StoreView> view = view();
    if (view.isEmpty()) {
      return List.of("no manager leads after " + TIMEOUT_NANOS / LOOK_NANOS + " looks");
    }
    var lines = new ArrayList<String>();
    for (Service service : view.get().all(ObjectKind.SERVICE)) {
      if (!converged(view.get(), service)) {
        lines.addAll(unexplained(view.get(), service));
      }
    }
    return List.copyOf(lines);
  }

  private Optional<StoreView> view() {
    SimWorld world = SwarmCluster.of(stage.cluster()).world();
    return world.leader().flatMap(world::objects);
  }

  private boolean allConverged() {
    return view()
        .filter(view ->
            view.all(ObjectKind.SERVICE).stream().allMatch(service -> converged(view, service)))
        .isPresent();
  }

  private static List<Task> desired(StoreView view, Service service) {
    return view.all(ObjectKind.TASK).stream()
        .filter(task -> task.getServiceId().equals(service.getId()))
        .filter(task -> task.getDesiredState().getNumber() <= TaskState.RUNNING.getNumber())
        .toList();
  }

  /** The desired number of tasks runs the desired image, and no update is in progress. */
  private static boolean converged(StoreView view, Service service) {
    List<Task> desired = desired(view, service);
    String image = service.getSpec().getTask().getContainer().getImage();
    boolean run =
        desired.stream()
            .allMatch(task ->
                task.getStatus().getState() == TaskState.RUNNING
                    && task.getSpec().getContainer().getImage().equals(image));
    boolean enough =
        !service.getSpec().hasReplicated()
            || desired.size() == service.getSpec().getReplicated().getReplicas();
    return run && enough && !underWay(service.getUpdateStatus().getState());
  }

  private static boolean underWay(UpdateStatus.State state) {
    return state == UpdateStatus.State.UPDATING || state == UpdateStatus.State.ROLLBACK_STARTED;
  }

  private List<String> unexplained(StoreView view, Service service) {
    String name = service.getSpec().getAnnotations().getName();
    List<String> account = history(name);
    for (Task task : desired(view, service)) {
      List<String> lines = history(task.getId());
      // One that was just made is placed with the next pass of the scheduler: it has its turn yet.
      boolean waits =
          task.getStatus().getState().getNumber() <= TaskState.PENDING.getNumber()
              && stage.nowNanos() - task.getMeta().getCreatedAt() > TURN_NANOS;
      String last = lines.getLast();
      boolean dropped = stage.explainer().of(task.getId()).toString().contains("scheduler drops");
      if (waits && !dropped && (last.endsWith("suitable for this task") || lines.size() < 3)) {
        return log(name + ": a task is pending without an explanation", lines);
      }
      if (waits) {
        return List.of();
      }
    }
    boolean ended =
        Defaults.restartCondition(service.getSpec().getTask()) == RestartPolicy.Condition.NONE
            || service.getSpec().getTask().getRestart().getMaxAttempts() > 0;
    String whole = String.join("\n", account).toLowerCase(Locale.ROOT);
    boolean fails =
        whole.contains("non-zero exit")
            || whole.contains("no such image")
            || whole.contains("fail");
    boolean paused = whole.contains("paused") || whole.contains("is not marked as completed until");
    boolean noSuccessor =
        view.all(ObjectKind.TASK).stream()
            .filter(task -> task.getServiceId().equals(service.getId()))
            .flatMap(task -> stage.explainer().of(task.getId()).stream())
            .anyMatch(line -> line.contains("so it is not replaced"));
    return fails || paused || noSuccessor || (ended && whole.contains("complete"))
        ? List.of()
        : log(name + ": it has not converged, and there is no explanation", account);
  }

  /** Leaves out the conclusions, whose advice mentions failures that need not have happened. */
  private List<String> history(String subject) {
    return stage.explainer().of(subject).stream()
        .takeWhile(line -> !line.startsWith("conclusion:"))
        .toList();
  }

  private static List<String> log(String title, List<String> lines) {
    var all = new ArrayList<String>();
    all.add(title);
    lines.forEach(line -> all.add("    " + line));
    return all;
  }
}
