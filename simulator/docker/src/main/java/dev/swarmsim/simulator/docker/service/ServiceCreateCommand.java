package dev.swarmsim.simulator.docker.service;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.ServiceImages;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.flag.Converters;
import dev.swarmsim.simulator.docker.flag.EnvironmentOptions;
import dev.swarmsim.simulator.docker.flag.HealthOptions;
import dev.swarmsim.simulator.docker.flag.PortSpec;
import dev.swarmsim.simulator.docker.flag.SpecEdits;
import dev.swarmsim.simulator.docker.progress.Convergence;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Creates a service and waits for it. Flags end at the image; what follows are its arguments. */
@Command(
    name = "docker service create",
    customSynopsis = "docker service create [OPTIONS] IMAGE [COMMAND] [ARG...]",
    description = "Create a new service")
final class ServiceCreateCommand extends Subcommand {
  @Option(names = "--name", paramLabel = "NAME", description = "The service's name.")
  private String name = "";

  @Option(
      names = "--mode",
      paramLabel = "MODE",
      description = "replicated, global, replicated-job, global-job.")
  private String mode = "replicated";

  @Option(
      names = "--replicas",
      paramLabel = "N",
      converter = Converters.Uint.class,
      description = "Number of tasks (default 1).")
  private Long replicas;

  @Option(
      names = "--max-concurrent",
      paramLabel = "N",
      converter = Converters.Uint.class,
      description = "Maximum number of tasks of a replicated job at the same time (default all).")
  private Long maxConcurrent;

  @Option(
      names = "--replicas-max-per-node",
      paramLabel = "N",
      converter = Converters.Uint.class,
      description = "Maximum number of tasks on one node; 0 is no limit.")
  private Long maxReplicas;

  @Option(names = "--constraint", paramLabel = "EXPR", description = "Placement constraint.")
  private List<String> constraints = new ArrayList<>();

  @Option(
      names = "--placement-pref",
      paramLabel = "PREF",
      converter = Converters.Spread.class,
      description = "What to spread over, e.g. spread=node.labels.zone.")
  private List<String> spread = new ArrayList<>();

  @Mixin private EnvironmentOptions environment;

  @Option(
      names = {"-l", "--label"},
      converter = Converters.Label.class,
      paramLabel = "KEY=VALUE",
      description = "Label of the service.")
  private List<String> labels = new ArrayList<>();

  @Option(
      names = "--container-label",
      converter = Converters.Label.class,
      paramLabel = "KEY=VALUE",
      description = "Label of containers.")
  private List<String> containerLabels = new ArrayList<>();

  @Option(
      names = {"-p", "--publish"},
      paramLabel = "PORT",
      converter = PortSpec.class,
      description = "Published port.")
  private List<PortSpec.Ports> ports = new ArrayList<>();

  @Option(names = "--endpoint-mode", paramLabel = "MODE", description = "vip or dnsrr.")
  private String endpointMode = "vip";

  @Option(names = "--log-driver", paramLabel = "NAME", description = "Log driver of containers.")
  private String logDriver = "";

  @Option(
      names = "--generic-resource",
      paramLabel = "KIND=N",
      description = "Discrete resource reserved for each task.")
  private List<String> genericResources = new ArrayList<>();

  @Mixin private ContainerOptions container;
  @Mixin private ResourceOptions resources;
  @Mixin private RestartOptions restart;
  @Mixin private UpdateOptions update;
  @Mixin private RollbackOptions rollback;
  @Mixin private RuntimeOptions runtime;
  @Mixin private HealthOptions health;
  @Mixin private ContainerLists lists;
  @Mixin private WaitOptions wait;

  @Override
  public boolean flagsEndAtFirstArgument() {
    return true;
  }

  @Override
  public void check() {
    spec();
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    var spec = spec().toBuilder();
    spec.getTaskBuilder()
        .getContainerBuilder()
        .addAllEnv(SpecEdits.lastValues(environment.read(context)));
    return context
        .daemon()
        .services()
        .named(spec.build())
        .thenCompose(named -> References.resolve(context, named))
        .thenApply(References::sortNetworks)
        .thenCompose(sorted ->
            ServiceImages.prepare(
                context,
                sorted,
                ServiceSpec.getDefaultInstance(),
                runtime.registryAuth(),
                !container.noResolveImage()))
        .thenCompose(context.daemon().services()::create)
        .thenCompose(service -> created(context, service));
  }

  private CompletableFuture<Void> created(CommandContext context, Service service) {
    context.print(service.getId());
    return wait.detach()
        ? Futures.done()
        : new Convergence(context, service.getId(), wait.quiet()).await();
  }

  private ServiceSpec spec() {
    var service = ServiceSpec.newBuilder();
    service.getAnnotationsBuilder().setName(name).putAllLabels(SpecEdits.labels(labels));
    applyMode(service);
    applyTo(service.getTaskBuilder());
    update.applyTo(service);
    rollback.applyTo(service);
    boolean job = service.hasReplicatedJob() || service.hasGlobalJob();
    if (job && (service.hasUpdate() || service.hasRollback())) {
      throw DockerException.refusal("update and rollback configuration is not supported for jobs");
    }
    service
        .getEndpointBuilder()
        .setMode(SpecEdits.endpointMode(endpointMode))
        .addAllPorts(SpecEdits.flatten(ports));
    return service.build();
  }

  private void applyMode(ServiceSpec.Builder service) {
    boolean job = mode.equals("replicated-job");
    if (maxConcurrent != null && !job) {
      throw DockerException.refusal("max-concurrent can only be used with replicated-job mode");
    }
    switch (mode) {
      case "replicated" ->
          service.getReplicatedBuilder().setReplicas(replicas == null ? 1 : replicas);
      case "replicated-job" -> {
        long total = replicas == null ? 1 : replicas;
        service
            .getReplicatedJobBuilder()
            .setTotalCompletions(total)
            .setMaxConcurrent(maxConcurrent == null ? total : maxConcurrent);
      }
      case "global", "global-job" -> {
        refuseCounts();
        if (mode.equals("global")) {
          service.setGlobal(ServiceSpec.Global.getDefaultInstance());
        } else {
          service.setGlobalJob(ServiceSpec.GlobalJob.getDefaultInstance());
        }
      }
      default ->
          throw DockerException.refusal(
              "Unknown mode: " + mode + ", only replicated and global supported");
    }
  }

  private void refuseCounts() {
    if (replicas != null) {
      throw DockerException.refusal(
          "replicas can only be used with replicated or replicated-job mode");
    }
    if (maxReplicas != null && maxReplicas > 0) {
      throw DockerException.refusal(
          "replicas-max-per-node can only be used with replicated or replicated-job mode");
    }
  }

  private void applyTo(TaskSpec.Builder task) {
    List<String> words = arguments();
    // Docker sends these even if no flag sets them.
    task.getLimitsBuilder();
    task.getReservationsBuilder();
    task.getContainerBuilder()
        .setInit(false)
        .setImage(words.getFirst())
        .addAllArgs(words.subList(1, words.size()))
        .putAllLabels(SpecEdits.labels(containerLabels));
    container.applyTo(task.getContainerBuilder());
    resources.applyTo(task);
    restart.applyTo(task);
    task.getPlacementBuilder()
        .addAllConstraints(constraints)
        .addAllSpread(spread)
        .setMaxReplicas(maxReplicas == null ? 0 : maxReplicas);
    for (String resource : genericResources) {
      task.getReservationsBuilder().addGeneric(GenericRequest.parse(resource));
    }
    if (!logDriver.isEmpty()) {
      task.getLogDriverBuilder().setName(logDriver);
    }
    runtime.applyTo(task);
    health.applyTo(task.getContainerBuilder());
    lists.applyTo(task);
  }
}
