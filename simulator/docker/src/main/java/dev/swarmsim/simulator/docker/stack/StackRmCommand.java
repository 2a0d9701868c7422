package dev.swarmsim.simulator.docker.stack;

import dev.swarmsim.scheduler.model.Annotations;
import dev.swarmsim.scheduler.model.Config;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.Secret;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.stackfile.Namespace;
import dev.swarmsim.simulator.engine.NetworkInfo;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Removes stacks: services by name, then secrets, configs and networks by id. A network disappears
 * once its last task has left.
 */
@Command(
    name = "docker stack rm",
    customSynopsis = "docker stack rm [OPTIONS] STACK [STACK...]",
    description = "Remove one or more stacks")
final class StackRmCommand extends Subcommand {
  private static final long POLL_NANOS = 200_000_000L;

  @Option(
      names = {"-d", "--detach"},
      arity = "0..1",
      paramLabel = "BOOL",
      fallbackValue = "true",
      description = "Does not wait for the stack's tasks to end.")
  private boolean detach = true;

  /** The objects of a stack. */
  private record StackObjects(
      List<Service> services, List<Secret> secrets, List<Config> configs, List<Network> networks) {
    boolean none() {
      return services.isEmpty() && secrets.isEmpty() && configs.isEmpty() && networks.isEmpty();
    }
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    var failed = new ArrayList<String>();
    CompletableFuture<Void> chain = Futures.done();
    for (String stack : arguments()) {
      chain =
          chain
              .thenCompose(_ -> holdings(context, stack))
              .thenCompose(holdings -> remove(context, stack, holdings, failed));
    }
    return chain.thenAccept(_ -> {
      if (!failed.isEmpty()) {
        throw DockerException.refusal(String.join("\n", failed));
      }
    });
  }

  private static CompletableFuture<StackObjects> holdings(CommandContext context, String stack) {
    var daemon = context.daemon();
    return context
        .daemon()
        .services()
        .list()
        .thenCompose(services ->
            networks(context)
                .thenCompose(networks ->
                    daemon
                        .secrets()
                        .list()
                        .thenCombine(
                            daemon.configs().list(),
                            (secrets, configs) ->
                                new StackObjects(
                                    of(stack, services, s -> s.getSpec().getAnnotations()),
                                    of(stack, secrets, s -> s.getSpec().getAnnotations()),
                                    of(stack, configs, c -> c.getSpec().getAnnotations()),
                                    of(stack, networks, n -> n.getSpec().getAnnotations())))));
  }

  /** Lists the node's networks, including removed ones that are still in use here. */
  private static CompletableFuture<List<Network>> networks(CommandContext context) {
    return context
        .engine()
        .networks()
        .list()
        .thenApply(all -> all.stream().map(NetworkInfo::network).toList());
  }

  private static <T> List<T> of(String stack, List<T> all, Function<T, Annotations> annotations) {
    return all.stream()
        .filter(object -> Namespace.of(annotations.apply(object)).equals(stack))
        .toList();
  }

  private CompletableFuture<Void> remove(
      CommandContext context, String stack, StackObjects holdings, List<String> failed) {
    if (holdings.none()) {
      context.printError("Nothing found in stack: " + stack);
      return Futures.done();
    }
    var daemon = context.daemon();
    var removals = new Removals(context);
    holdings.services().stream()
        .sorted(Comparator.comparing(service -> service.getSpec().getAnnotations().getName()))
        .forEach(service ->
            removals.add(
                "service",
                service.getSpec().getAnnotations(),
                service.getId(),
                () -> context.daemon().services().remove(service)));
    holdings
        .secrets()
        .forEach(secret ->
            removals.add(
                "secret",
                secret.getSpec().getAnnotations(),
                secret.getId(),
                () -> daemon.secrets().remove(secret)));
    holdings
        .configs()
        .forEach(config ->
            removals.add(
                "config",
                config.getSpec().getAnnotations(),
                config.getId(),
                () -> daemon.configs().remove(config)));
    holdings
        .networks()
        .forEach(network ->
            removals.add(
                "network",
                network.getSpec().getAnnotations(),
                network.getId(),
                () -> context.engine().networks().remove(network.getId())));
    return removals
        .all()
        .thenCompose(well -> {
          if (!well) {
            failed.add("failed to remove some resources from stack: " + stack);
            return Futures.done();
          }
          return detach ? Futures.done() : tasksGone(context, stack);
        });
  }

  /** Removes objects in order, reporting errors and continuing. */
  private static final class Removals {
    private final CommandContext context;
    private CompletableFuture<Boolean> chain = CompletableFuture.completedFuture(true);

    Removals(CommandContext context) {
      this.context = context;
    }

    void add(
        String kind, Annotations annotations, String id, Supplier<CompletableFuture<?>> removal) {
      chain =
          chain.thenCompose(well -> {
            context.print("Removing %s %s".formatted(kind, annotations.getName()));
            return removal
                .get()
                .thenApply(_ -> well)
                .exceptionally(failure -> {
                  // Docker ends this line with no newline.
                  context.printErrorText(
                      "Failed to remove %s %s: %s".formatted(kind, id, Futures.refusal(failure)));
                  return false;
                });
          });
    }

    CompletableFuture<Boolean> all() {
      return chain;
    }
  }

  private static CompletableFuture<Void> tasksGone(CommandContext context, String stack) {
    return context
        .daemon()
        .tasks()
        .list()
        .thenCompose(tasks -> {
          boolean gone =
              tasks.stream()
                  .filter(task -> Namespace.of(task.getServiceAnnotations()).equals(stack))
                  .noneMatch(StackRmCommand::lives);
          return gone || context.interrupted()
              ? Futures.done()
              : context.clock().sleep(POLL_NANOS).thenCompose(_ -> tasksGone(context, stack));
        });
  }

  private static boolean lives(Task task) {
    return task.getStatus().getState().getNumber() <= TaskState.RUNNING_VALUE;
  }
}
