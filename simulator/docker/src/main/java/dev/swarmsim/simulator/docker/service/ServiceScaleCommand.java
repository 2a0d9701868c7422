package dev.swarmsim.simulator.docker.service;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.flag.Values;
import dev.swarmsim.simulator.docker.progress.Convergence;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Sets the number of replicas of services, then waits for each. */
@Command(
    name = "docker service scale",
    customSynopsis = "docker service scale SERVICE=REPLICAS [SERVICE=REPLICAS...]",
    description = "Scale one or multiple replicated services")
final class ServiceScaleCommand extends Subcommand {
  private record Target(String service, String replicas) {}

  @Option(
      names = {"-d", "--detach"},
      description = "Does not wait for the services to converge.")
  private boolean detach;

  @Override
  public void check() {
    for (String argument : arguments()) {
      if (!argument.contains("=")) {
        throw DockerException.refusal(
            "invalid scale specifier '%s'.\nSee '%s --help'.\n\nUsage:  %s\n\n%s"
                .formatted(argument, name(), usage(), summary()));
      }
    }
    List<String> unreadable = new ArrayList<>();
    for (Target target : targets()) {
      try {
        replicas(target);
      } catch (DockerException rejected) {
        unreadable.add(target.service() + ": " + rejected.getMessage());
      }
    }
    // Docker scales the valid arguments, so fail early only if none is valid.
    if (unreadable.size() == arguments().size()) {
      throw DockerException.refusal(String.join("\n", unreadable));
    }
  }

  private List<Target> targets() {
    List<Target> targets = new ArrayList<>();
    for (String argument : arguments()) {
      int equals = argument.indexOf('=');
      targets.add(new Target(argument.substring(0, equals), argument.substring(equals + 1)));
    }
    return targets;
  }

  private static long replicas(Target target) {
    try {
      return Values.uint(target.replicas());
    } catch (IllegalArgumentException malformed) {
      throw new DockerException(
          1, "invalid replicas value " + target.replicas() + ": " + malformed.getMessage());
    }
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    List<String> scaled = new ArrayList<>();
    List<DockerException> refusals = new ArrayList<>();
    return named(targets(), Target::service, refusals, target -> scale(context, target, scaled))
        .thenCompose(_ ->
            named(
                detach ? List.of() : scaled,
                Function.identity(),
                refusals,
                service -> new Convergence(context, service, false).await()))
        .thenAccept(_ -> {
          if (!refusals.isEmpty()) {
            throw DockerException.refusal(
                    String.join("\n", refusals.stream().map(Throwable::getMessage).toList()))
                .because(refusals);
          }
        });
  }

  private static CompletableFuture<Void> scale(
      CommandContext context, Target target, List<String> scaled) {
    return context
        .daemon()
        .services()
        .find(target.service())
        .thenCompose(service ->
            context.daemon().services().update(service, scaled(service, replicas(target))))
        .thenAccept(_ -> {
          context.print(target.service() + " scaled to " + target.replicas());
          scaled.add(target.service());
        });
  }

  private static ServiceSpec scaled(Service service, long replicas) {
    var spec = service.getSpec().toBuilder();
    if (spec.hasReplicated()) {
      spec.getReplicatedBuilder().setReplicas(replicas);
    } else if (spec.hasReplicatedJob()) {
      spec.getReplicatedJobBuilder().setTotalCompletions(replicas);
    } else {
      throw DockerException.refusal(
          "scale can only be used with replicated or replicated-job mode");
    }
    return spec.build();
  }

  /** Runs an action for each item in order, collecting errors under the service's name. */
  private static <T> CompletableFuture<Void> named(
      List<T> items,
      Function<T, String> name,
      List<DockerException> refusals,
      Function<T, CompletableFuture<Void>> action) {
    return Futures.forEach(
        items,
        item ->
            Futures.done()
                .thenCompose(_ -> action.apply(item))
                .exceptionally(failure -> {
                  refusals.add(
                      DockerException.refusal(name.apply(item) + ": " + Futures.refusal(failure))
                          .because(List.of(failure)));
                  return null;
                }));
  }
}
