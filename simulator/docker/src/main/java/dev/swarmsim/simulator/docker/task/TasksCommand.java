package dev.swarmsim.simulator.docker.task;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.engine.dockerd.Filters;
import dev.swarmsim.simulator.engine.dockerd.TaskFilter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;

/** Base class of the commands that list the tasks of services, stacks or nodes. */
public abstract class TasksCommand extends Subcommand {
  /** Snapshot of the swarm's objects. */
  protected record Swarm(List<Service> services, List<Task> tasks, List<Node> nodes) {}

  @Mixin private TaskOptions options;

  @Override
  public final void check() {
    TaskTable.check(options);
  }

  @Override
  public final CompletableFuture<Void> run(CommandContext context) {
    var daemon = context.daemon();
    List<String> named = namedServices();
    // A filter may name further services, which must be found.
    boolean all = named.isEmpty() || !options.list().filters().get("service").isEmpty();
    return daemon
        .services()
        .candidates(all ? List.of() : named)
        .thenCompose(services ->
            daemon
                .tasks()
                .ofServices(all ? List.of() : services.stream().map(Service::getId).toList())
                .thenCombine(
                    daemon.nodes().list(), (tasks, nodes) -> new Swarm(services, tasks, nodes)))
        .thenAccept(swarm -> print(context, swarm));
  }

  /** Returns references to the only services whose tasks are needed; empty for all. */
  protected List<String> namedServices() {
    return List.of();
  }

  /** Returns the tasks that match {@code --filter}; the node {@code self} is this node. */
  protected final Stream<Task> matching(CommandContext context, Swarm swarm) {
    Filters filters = options.list().filters();
    List<String> nodes =
        filters.get("node").stream().map(node -> NodeReference.resolve(context, node)).toList();
    return new TaskFilter(filters.replacing("node", nodes))
        .select(swarm.tasks(), swarm.services(), swarm.nodes()).stream();
  }

  /** Returns a table for the tasks of that swarm, by the flags that were given. */
  protected final TaskTable table(Swarm swarm) {
    return new TaskTable(options, swarm.services(), swarm.nodes());
  }

  /**
   * Prints the requested tasks.
   *
   * @throws DockerException if a named object does not exist
   */
  protected abstract void print(CommandContext context, Swarm swarm);
}
