package dev.swarmsim.simulator.docker.service;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.log.LogOptions;
import dev.swarmsim.simulator.docker.log.LogWatch;
import dev.swarmsim.simulator.docker.output.DisplayText;
import dev.swarmsim.simulator.engine.Lookup;
import dev.swarmsim.simulator.engine.dockerd.LogFilter;
import dev.swarmsim.simulator.engine.dockerd.TaskBackend;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Prints the logs of a service or task. Lines are grouped by container, whereas docker interleaves
 * them unpredictably.
 */
@Command(
    name = "docker service logs",
    customSynopsis = "docker service logs [OPTIONS] SERVICE|TASK",
    description = "Fetch the logs of a service or task")
final class ServiceLogsCommand extends Subcommand {
  private static final int LONGEST_PADDING = 3;
  private static final long TASKS_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);

  @Mixin private LogOptions options;

  @Option(names = "--no-resolve", description = "Prints ids instead of names.")
  private boolean noResolve;

  @Option(names = "--no-task-ids", description = "Leaves out the tasks' ids.")
  private boolean noTaskIds;

  @Option(names = "--no-trunc", description = "Does not truncate ids.")
  private boolean noTrunc;

  @Option(names = "--raw", description = "Prints lines without a prefix.")
  private boolean raw;

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return look(context)
        .thenCompose(found -> {
          LogFilter.requireSwarmTail(options.filter(context, "").tail());
          for (Task task : found.tasks()) {
            options.print(context, context.engine().taskLogs(task), prefix(task, found));
            context.engine().gapOfTaskLog(task).ifPresent(context.streams()::lacks);
          }
          return options.follow() ? follow(context, found) : Futures.done();
        });
  }

  /** The requested tasks and the host names of all nodes by id. */
  private record Found(List<Task> tasks, Map<String, String> hostnames) {}

  private CompletableFuture<Found> look(CommandContext context) {
    var daemon = context.daemon();
    return daemon
        .services()
        .list()
        .thenCompose(services ->
            daemon
                .tasks()
                .list()
                .thenCompose(tasks ->
                    daemon
                        .nodes()
                        .list()
                        .thenApply(
                            nodes -> new Found(requested(services, tasks), hostnames(nodes)))));
  }

  private static Map<String, String> hostnames(List<Node> nodes) {
    var hostnames = new TreeMap<String, String>();
    nodes.forEach(node -> hostnames.put(node.getId(), node.getDescription().getHostname()));
    return hostnames;
  }

  /** Follows the current tasks, and polls every second for new ones. */
  private CompletableFuture<Void> follow(CommandContext context, Found found) {
    var latest = new AtomicReference<>(found);
    lookAgain(context, latest);
    return new LogWatch(
            context,
            from -> {
              for (Task task : latest.get().tasks()) {
                options.printSince(
                    context, context.engine().taskLogs(task), prefix(task, latest.get()), from);
              }
            },
            () -> false)
        .end();
  }

  private void lookAgain(CommandContext context, AtomicReference<Found> latest) {
    Futures.whenEnded(
        context.clock().sleep(TASKS_PERIOD_NANOS).thenCompose(_ -> look(context)),
        (found, failure) -> {
          if (failure == null) {
            latest.set(found);
          }
          if (!context.interrupted()) {
            lookAgain(context, latest);
          }
        });
  }

  private List<Task> requested(List<Service> services, List<Task> tasks) {
    String reference = arguments().getFirst();
    Optional<Service> service = Lookup.SERVICES.search(services, reference);
    if (service.isPresent()) {
      requireRawForTty(service.get().getSpec().getTask());
      return tasks.stream()
          .filter(one -> one.getServiceId().equals(service.get().getId()))
          .sorted(TaskBackend.LOG_ORDER)
          .toList();
    }
    Task task =
        Lookup.TASKS
            .search(tasks, reference)
            .orElseThrow(() -> DockerException.refusal("no such task or service: " + reference));
    requireRawForTty(task.getSpec());
    return List.of(task);
  }

  private void requireRawForTty(TaskSpec spec) {
    if (spec.getContainer().getTty() && !raw) {
      throw DockerException.refusal("tty service logs only supported with --raw");
    }
  }

  private String prefix(Task task, Found found) {
    if (raw) {
      return "";
    }
    String name = noResolve ? task.getServiceId() : task.getServiceAnnotations().getName();
    String slot = task.getSlot() == 0 ? task.getNodeId() : Long.toString(task.getSlot());
    String id = noTrunc ? task.getId() : DisplayText.shortId(task.getId());
    String node =
        noResolve
            ? task.getNodeId()
            : found.hostnames().getOrDefault(task.getNodeId(), task.getNodeId());
    return name
        + "."
        + slot
        + (noTaskIds ? "" : "." + id)
        + "@"
        + node
        + " ".repeat(LONGEST_PADDING)
        + " | ";
  }
}
