package dev.swarmsim.simulator.docker;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.dockerd.Filters;
import dev.swarmsim.simulator.dockerd.TaskFilter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;

/** What the commands share that list tasks: of services, of a stack, on nodes. */
abstract class TasksCommand extends DockerCommand {
  /** What the swarm has. */
  record Swarm(List<Service> services, List<Task> tasks, List<Node> nodes) {}

  @Mixin private TaskOptions options;

  @Override
  final void check() {
    TaskTable.check(options);
  }

  @Override
  final CompletableFuture<Void> run(Session session) {
    var daemon = session.daemon();
    return daemon
        .services()
        .list()
        .thenCompose(
            services ->
                daemon
                    .tasks()
                    .list()
                    .thenCombine(
                        daemon.nodes().list(), (tasks, nodes) -> new Swarm(services, tasks, nodes)))
        .thenAccept(all -> print(session, all));
  }

  /** Returns the tasks that match {@code --filter}; the node {@code self} is this node. */
  final Stream<Task> matching(Session session, Swarm swarm) {
    Filters filters = options.list().filters();
    List<String> nodes =
        filters.get("node").stream().map(node -> NodeReference.resolve(session, node)).toList();
    return new TaskFilter(filters.replacing("node", nodes))
        .select(swarm.tasks(), swarm.services(), swarm.nodes()).stream();
  }

  /** A table for the tasks of that swarm, by the flags that were given. */
  final TaskTable table(Swarm swarm) {
    return new TaskTable(options, swarm.services(), swarm.nodes());
  }

  /**
   * Prints those that were asked for.
   *
   * @throws DockerException if something that was asked for is not there
   */
  abstract void print(Session session, Swarm swarm);
}
