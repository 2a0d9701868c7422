package dev.swarmsim.simulator.advice.swarm.plan;

import dev.swarmsim.scheduler.agent.TaskError;
import dev.swarmsim.scheduler.model.Config;
import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.HealthCheck;
import dev.swarmsim.scheduler.model.Meta;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.Secret;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.plan.ObjectChange;
import dev.swarmsim.simulator.advice.rehearsal.ServiceImpact;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Impact;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Unknowns;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.docker.stackfile.Namespace;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.imported.HashKeys;
import dev.swarmsim.simulator.engine.imported.ImportGap;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What a plan assumes about one service, because neither the swarm nor the command shows it. A new
 * assumption is one method and one row of {@link #RULES}; every format prints it at the service.
 */
final class Assumptions {
  private static final List<Function<Assumptions, Stream<String>>> RULES =
      List.of(
          Assumptions::image,
          Assumptions::bindSources,
          Assumptions::healthCheck,
          Assumptions::jobCommand,
          Assumptions::observedFailure,
          Assumptions::hiddenValues,
          Assumptions::listedSettings,
          Assumptions::networkNames);

  private final SwarmPlanWording plan;
  private final ObjectChange change;
  private final Unknowns unknowns;

  /** The service after the command. */
  private final Service service;

  /** Its container spec before the command; the default instance for a new service. */
  private final ContainerSpec old;

  private Assumptions(SwarmPlanWording plan, ObjectChange change, Service service) {
    this.plan = plan;
    this.change = change;
    this.unknowns = Unknowns.of(plan.run());
    this.service = service;
    this.old =
        plan.before()
            .store()
            .get(ObjectKind.SERVICE, service.getId())
            .orElse(Service.getDefaultInstance())
            .getSpec()
            .getTask()
            .getContainer();
  }

  /** Returns the assumptions behind a change, each a clause that can follow "assumed: ". */
  static List<String> of(SwarmPlanWording plan, ObjectChange change) {
    return change.rollout().stream()
        .filter(_ -> change.operation() != ObjectChange.Operation.REMOVE)
        .map(rollout -> new Assumptions(plan, change, Impact.of(rollout.impact()).service()))
        .flatMap(assumptions -> RULES.stream().flatMap(rule -> rule.apply(assumptions)))
        .toList();
  }

  /** Returns the assumptions behind the claim that submitted services and secrets do not change. */
  static List<String> ofUnchanged(SwarmPlanWording plan, List<String> unchanged) {
    if (SwarmFile.of(plan.run()).isEmpty()) {
      return List.of();
    }
    List<Service> services =
        unchanged.stream()
            .flatMap(name -> plan.before().store().named(ObjectKind.SERVICE, name).stream())
            .toList();
    List<String> tags =
        services.stream()
            .filter(service ->
                !service
                    .getSpec()
                    .getAnnotations()
                    .getLabelsOrDefault(Namespace.IMAGE_LABEL, "")
                    .contains("@"))
            .map(service -> container(service).getImage().replaceFirst("@.*", ""))
            .distinct()
            .toList();
    var assumptions = new ArrayList<String>();
    if (!tags.isEmpty()) {
      assumptions.add("the registry has no newer image for " + Prose.list(tags));
    }

    unchangedData(plan, ObjectKind.SECRET, Secret::getMeta).ifPresent(assumptions::add);
    if (Unknowns.of(plan.run()).has(ImportGap.HASH_KEY)) {
      unchangedData(plan, ObjectKind.CONFIG, Config::getMeta).ifPresent(assumptions::add);
    }
    return List.copyOf(assumptions);
  }

  /** A deployment writes each secret and config of its file, changed or not. */
  private static <T> Optional<String> unchangedData(
      SwarmPlanWording plan, ObjectKind<T> kind, Function<T, Meta> meta) {
    List<String> written =
        plan.before().store().all(kind).stream()
            .filter(old ->
                plan.after()
                    .store()
                    .get(kind, kind.id(old))
                    .filter(now -> !meta.apply(now).equals(meta.apply(old)))
                    .isPresent())
            .map(kind::name)
            .sorted()
            .toList();
    return written.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the data of %s %s is unchanged; otherwise docker rejects the deployment"
                .formatted(kind.noun(), Prose.list(written)));
  }

  /**
   * Returns a service's image, unless a task of the swarm shows that it exists, or that it does
   * not.
   */
  static Optional<String> untriedImage(SwarmState before, Service service) {
    String image = container(service).getImage();
    ImageName name = ImageName.of(image);
    boolean tried =
        before.store().all(ObjectKind.TASK).stream()
            .filter(task ->
                !task.getStatus().getContainerId().isEmpty()
                    || task.getStatus().getState() == TaskState.RUNNING
                    || TaskError.of(task.getStatus().getErr()) == TaskError.NO_IMAGE)
            .map(task -> task.getSpec().getContainer().getImage())
            .distinct()
            .map(ImageName::of)
            .anyMatch(known ->
                name.digest().isPresent()
                    ? name.digest().equals(known.digest())
                    : name.tagged().equals(known.tagged()));
    return tried ? Optional.empty() : Optional.of(image);
  }

  private static ContainerSpec container(Service service) {
    return service.getSpec().getTask().getContainer();
  }

  private boolean startsTasks() {
    ServiceImpact impact = change.rollout().orElseThrow().impact();
    return !impact.started().isEmpty() || service.hasJobStatus();
  }

  private Stream<String> image() {
    return untriedImage(plan.before(), service).stream()
        .filter(_ -> startsTasks())
        .map(image ->
            image.replaceFirst("@.*", "") + " can be pulled and starts; no task has run it");
  }

  private Stream<String> bindSources() {
    List<String> sources = new ArrayList<>(bindSources(container(service)));
    sources.removeAll(bindSources(old));
    return sources.isEmpty() || !startsTasks() || SwarmFile.of(plan.run()).isEmpty()
        ? Stream.empty()
        : Stream.of("the nodes have the bind source " + Prose.list(sources));
  }

  private static List<String> bindSources(ContainerSpec container) {
    return container.getMountsList().stream()
        .filter(mount -> mount.getType() == Mount.Type.BIND)
        .map(Mount::getSource)
        .toList();
  }

  private Stream<String> healthCheck() {
    HealthCheck check = container(service).getHealthCheck();
    // A check that passed in the imported swarm is not run.
    boolean observed =
        check.getTestCount() > 1
            && SwarmFile.of(plan.run()).filter(file -> file.hasPassed(check)).isPresent();
    return plan
        .after()
        .healthAssumption(service)
        .map(needed -> "its health check passes; it needs " + needed + ", which is not simulated")
        .or(() ->
            Optional.of("its health check passes, as it did before the import")
                .filter(_ -> observed))
        .filter(_ -> startsTasks())
        .stream();
  }

  private Stream<String> jobCommand() {
    return plan
        .after()
        .jobAssumption(service)
        .map(needed -> "its tasks succeed; they need " + needed + ", which is not simulated")
        .stream();
  }

  private Stream<String> observedFailure() {
    Optional<SwarmFile> file = SwarmFile.of(plan.run());
    Optional<String> now = file.flatMap(known -> known.observedFailure(service));
    Optional<String> earlier =
        plan.before()
            .store()
            .get(ObjectKind.SERVICE, service.getId())
            .flatMap(was -> file.flatMap(known -> known.observedFailure(was)));
    return now
        .map(_ -> "its tasks keep failing as they did before the import")
        .or(() ->
            earlier
                .filter(_ -> startsTasks())
                .map(error -> "the change ends the failures of its tasks (" + error + ")"))
        .stream();
  }

  private Stream<String> hiddenValues() {
    return unknowns.has(ImportGap.HASH_KEY)
            && change.settings().stream()
                .anyMatch(setting ->
                    setting.after().isPresent()
                        && setting.before().equals(Optional.of(Advice.HIDDEN)))
        ? Stream.of(
            "the hidden values differ; without the hash key they cannot be compared"
                + HashKeys.HINT)
        : Stream.empty();
  }

  private Stream<String> listedSettings() {
    return change.operation() == ObjectChange.Operation.CHANGE
            && (unknowns.has(ImportGap.SERVICE_SETTINGS) || unknowns.has(ImportGap.OTHER_NODES))
        ? Stream.of("the old settings are the defaults; the import did not show them")
        : Stream.empty();
  }

  private Stream<String> networkNames() {
    String guessed =
        unknowns.has(ImportGap.HOST_NETWORK) ? "host|network-\\w{25}" : "network-\\w{25}";
    return change.settings().stream()
            .anyMatch(setting ->
                setting.after().isEmpty()
                    && setting.name().matches("networks\\[(" + guessed + ")]"))
        ? Stream.of("the networks differ; the import did not show the names of the old ones")
        : Stream.empty();
  }
}
