package dev.swarmsim.simulator.docker.progress;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.engine.dockerd.UpToDate;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * Waits for a service to converge: polls every 200 ms until all tasks have run for the service's
 * monitor time (docker/cli, service/progress).
 */
public final class Convergence {
  private static final long POLL_NANOS = 200_000_000L;

  /** A reference that is neither an id nor a host name. */
  private static final String NO_NODE = "?";

  private final CommandContext context;
  private final String reference;
  private final ProgressPrinter printer;
  private final CompletableFuture<Void> done = new CompletableFuture<>();
  private ConvergenceWatch watch;

  /**
   * @param reference the service, as the user named it: so the last line names it
   * @param quiet whether nothing is printed
   */
  public Convergence(CommandContext context, String reference, boolean quiet) {
    this.context = context;
    this.reference = reference;
    this.printer =
        quiet ? (_, _) -> {} : (id, text) -> context.print(id.isEmpty() ? text : id + ": " + text);
  }

  /** Completes when the service has converged, or fails when its update was paused. */
  public CompletableFuture<Void> await() {
    context.watchConvergence(reference);
    poll();
    return done;
  }

  // Callbacks instead of chained futures, so that a long wait retains no memory.
  private void poll() {
    Futures.whenEnded(
        Futures.done().thenCompose(_ -> ask()),
        (converged, failure) -> {
          if (failure != null) {
            done.completeExceptionally(Futures.cause(failure));
          } else if (converged || context.interrupted()) {
            done.complete(null);
          } else {
            sleep();
          }
        });
  }

  private CompletableFuture<Boolean> ask() {
    var daemon = context.daemon();
    return daemon
        .services()
        .find(reference)
        .thenCompose(service ->
            daemon
                .tasks()
                .ofServices(List.of(service.getId()))
                .thenCompose(tasks ->
                    daemon
                        .nodes()
                        .candidates(nodeIds(tasks))
                        .thenApply(nodes -> look(service, tasks, nodes))));
  }

  /**
   * Returns the nodes whose state matters. The docker command lists all, so the request is sent
   * even if no task has a node.
   */
  private static List<String> nodeIds(List<Task> tasks) {
    List<String> ids =
        tasks.stream().map(Task::getNodeId).filter(id -> !id.isEmpty()).distinct().toList();
    return ids.isEmpty() ? List.of(NO_NODE) : ids;
  }

  private void sleep() {
    Futures.whenEnded(
        context.clock().sleep(POLL_NANOS),
        (_, failure) -> {
          if (failure != null) {
            done.completeExceptionally(failure);
          } else {
            poll();
          }
        });
  }

  private boolean look(Service service, List<Task> tasks, List<Node> nodes) {
    if (watch == null) {
      watch = new ConvergenceWatch(reference, service, printer);
    }
    SortedSet<String> active = new TreeSet<>();
    for (Node node : nodes) {
      if (node.getStatus().getState() != NodeStatus.State.DOWN) {
        active.add(node.getId());
      }
    }
    List<Task> current = tasks.stream().filter(task -> UpToDate.isCurrent(service, task)).toList();
    return watch.look(context.clock().nowNanos(), service, current, active);
  }
}
