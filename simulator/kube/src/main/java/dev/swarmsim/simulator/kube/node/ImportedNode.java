package dev.swarmsim.simulator.kube.node;

import dev.swarmsim.kubernetes.kubelet.PodRuntime;
import dev.swarmsim.kubernetes.object.Addresses;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.SimAnnotations;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.container.ImageStore;
import dev.swarmsim.simulator.container.host.ContainerRuntime;
import dev.swarmsim.simulator.container.host.StandaloneContainer;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.kube.imported.ObservedPrograms;
import dev.swarmsim.simulator.scenario.ContainerBehaviours;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What one machine of an imported cluster has at the start: its node, and the past of its pods.
 *
 * <p>The kubelet starts the pods' containers as new ones. They get their earlier addresses, restart
 * counts and start times, and {@link CatchingUpClient} hides their start from the API. Until then,
 * a pod that was ready counts as running and ready on its machine too.
 */
public final class ImportedNode {
  private final Tree node;
  private final ObservedPrograms programs;
  private final ContainerBehaviours scripted;

  /** By uid. */
  private final Map<String, Tree> pods = new TreeMap<>();

  /** The uids of the pods whose status the kubelet has yet to reach. */
  private final Set<String> catchingUp = new TreeSet<>();

  /** Those of them that start only when they change; never iterated. */
  private final Set<String> deferred = new HashSet<>();

  private final long startNanos;
  private long lostPowerNanos;
  private Runnable onCaughtUp = () -> {};

  /**
   * Creates the state of a machine.
   *
   * @param scripted what the scenario says of containers, which overrules what was observed
   * @param startNanos the date at which the copy starts
   */
  public ImportedNode(
      Tree node,
      List<Tree> pods,
      ObservedPrograms programs,
      ContainerBehaviours scripted,
      long startNanos) {
    this.node = node;
    this.programs = programs;
    this.scripted = scripted;
    this.startNanos = startNanos;
    pods.forEach(pod -> this.pods.put(pod.uid(), pod));
    pods.stream().filter(Pods::isActive).forEach(pod -> catchingUp.add(pod.uid()));
  }

  /** Defers the start of each pod that would only keep running. */
  public void deferHealthyPods() {
    pods.values().stream()
        .filter(pod ->
            Pods.isActive(pod)
                && Pods.isReady(pod)
                && pod.text("spec.restartPolicy").equals("Always")
                && !pod.has("spec.activeDeadlineSeconds")
                && Pods.lastingContainers(pod)
                    .allMatch(container ->
                        ObservedPrograms.status(pod, container.text("name")).has("state.running"))
                && !programs.keepsFailing(pod)
                && pod.annotations().keys().stream()
                    .noneMatch(key -> key.startsWith("swarmsim.dev/")))
        .forEach(pod -> deferred.add(pod.uid()));
  }

  /** Returns whether a pod was on the node at the import. */
  boolean has(String uid) {
    return pods.containsKey(uid);
  }

  /** Returns whether a pod was ready at the import, and the kubelet has found nothing else yet. */
  boolean countsAsReady(String uid) {
    return catchingUp.contains(uid) && Pods.isReady(pods.get(uid));
  }

  /** Returns the pods that {@linkplain #countsAsReady count as ready}. */
  Stream<Tree> countingAsReady() {
    return catchingUp.stream().filter(this::countsAsReady).map(pods::get);
  }

  void onCaughtUp(Runnable callback) {
    onCaughtUp = callback;
  }

  boolean isDeferred(String uid) {
    return deferred.contains(uid);
  }

  /** Puts the images that have run here on the machine. */
  void addImages(PodHost host, long nowNanos) {
    for (Tree pod : pods.values()) {
      for (Tree container : Pods.allContainers(pod)) {
        if (hasRun(pod.uid(), container.text("name"))) {
          var _ =
              host.containers()
                  .images()
                  .fetch(
                      container.text("image"), nowNanos, () -> new ImageStore.Pull(nowNanos, true));
        }
      }
    }
  }

  private boolean hasRun(String uid, String container) {
    Tree status = status(uid, container);
    return status.has("state.running")
        || status.has("state.terminated")
        || status.has("lastState.terminated");
  }

  private Tree status(String uid, String container) {
    return ObservedPrograms.status(pods.getOrDefault(uid, Tree.EMPTY), container);
  }

  /** Ends the containers that ran at the import, at a date. */
  void powerOff(long dateNanos) {
    lostPowerNanos = lostPowerNanos == 0 ? dateNanos : lostPowerNanos;
    catchingUp.clear();
    deferred.clear();
    onCaughtUp.run();
  }

  /**
   * Returns the node as its kubelet reports it.
   *
   * @param simulated what a kubelet reports on any other machine of this size and address
   */
  Tree describe(Tree simulated) {
    Tree capacity = node.tree("status.capacity");
    Tree allocatable = capacity.putAll(node.tree("status.allocatable"));
    for (String resource : List.of("cpu", "memory")) {
      Quantity size = Quantity.parse(simulated.tree("status.capacity").value(resource));
      Quantity growth = size.minus(Quantity.parse(capacity.value(resource)));
      if (growth.amount().signum() != 0) {
        Quantity left = Quantity.parse(allocatable.value(resource)).plus(growth);
        capacity = capacity.put(resource, size.toString());
        allocatable =
            allocatable.put(resource, Collections.max(List.of(left, Quantity.ZERO)).toString());
      }
    }
    boolean sameAddress = Nodes.address(node).equals(Nodes.address(simulated));
    return simulated
        .with("metadata.labels", node.at("metadata.labels"))
        .with("spec.taints", node.at("spec.taints"))
        .with("status.capacity", capacity)
        .with("status.allocatable", allocatable)
        .with("status.nodeInfo", node.at("status.nodeInfo"))
        .with("status.addresses", (sameAddress ? node : simulated).at("status.addresses"));
  }

  /** Returns the imported version of a pod whose status the kubelet has yet to reach. */
  Optional<Tree> catchingUp(String uid) {
    return Optional.ofNullable(pods.get(uid)).filter(_ -> catchingUp.contains(uid));
  }

  void caughtUp(String uid) {
    catchingUp.remove(uid);
    deferred.remove(uid);
    onCaughtUp.run();
  }

  /**
   * Returns whether a running pod is again as its imported status says. Writing only the new ids of
   * its containers would cost each controller a sync, and reach each node that watches all pods.
   */
  boolean isStillTrue(Tree stored, Tree present) {
    Tree imported = pods.getOrDefault(stored.uid(), Tree.EMPTY);
    boolean same =
        lostPowerNanos == 0
            && Pods.isReady(present)
            && !stored.isDeleting()
            && Tree.same(stored.get("status"), imported.get("status"))
            && Tree.same(stored.get("spec"), imported.get("spec"))
            && essence(present).equals(essence(imported));
    if (same) {
      caughtUp(stored.uid());
    }
    return same;
  }

  private static List<Object> essence(Tree pod) {
    var essence =
        new ArrayList<Object>(
            List.of(
                Pods.phase(pod),
                Pods.isReady(pod),
                pod.text("status.podIP"),
                pod.text("status.hostIP")));
    for (Tree status : ObservedPrograms.statuses(pod)) {
      essence.add(
          List.of(
              status.text("name"),
              status.has("containerID"),
              status.flag("ready"),
              status.number("restartCount"),
              status.tree("state").keys()));
    }
    return essence;
  }

  /**
   * Returns the id of the container that continues the imported one with an id, if there is one.
   */
  Stream<String> continuations(PodHost host, String importedId) {
    return pods.values().stream()
        .flatMap(pod ->
            ObservedPrograms.statuses(pod).stream()
                .filter(status ->
                    status.has("state.running")
                        && status.text("containerID").endsWith("/" + importedId))
                .flatMap(status ->
                    host.containersOf(pod.uid())
                        .map(StandaloneContainer::container)
                        .filter(one ->
                            PodHost.label(one, ContainerLaunches.CONTAINER_NAME)
                                .equals(status.text("name")))))
        .map(Container::id);
  }

  /** Returns whether a pod ran here at the import, and the machine has not restarted since. */
  boolean continues(String uid) {
    return lostPowerNanos == 0 && pods.getOrDefault(uid, Tree.EMPTY).has("status.startTime");
  }

  boolean hadVolumes(String uid) {
    return continues(uid)
        && !ObservedPrograms.statuses(pods.get(uid)).stream()
            .allMatch(ObservedPrograms::isCreating);
  }

  /** Returns whether a container ran at the import, and has yet to be seen running again. */
  boolean resumes(String uid, String container) {
    return catchingUp.contains(uid) && status(uid, container).has("state.running");
  }

  boolean ranAsNonRoot(String image) {
    return programs.ranAsNonRoot(image);
  }

  /** Returns whether a pod has a container that is never created. */
  boolean isStuck(Tree pod) {
    return programs.isStuck(pod);
  }

  /** Returns whether each container runs again that ran at the import, or has ended since. */
  public boolean hasStarted(PodHost host) {
    return catchingUp.stream()
        .allMatch(uid ->
            isDeferred(uid)
                || host.containersOf(uid)
                        .filter(one -> one.container().startedAtNanos() > 0)
                        .count()
                    >= ObservedPrograms.statuses(pods.get(uid)).stream()
                        .filter(status -> status.has("state.running"))
                        .count());
  }

  /** Returns the address that a pod had, if it is to get that again. */
  Optional<String> address(String uid) {
    return catchingUp(uid).map(pod -> pod.text("status.podIP")).filter(Addresses::isValid);
  }

  boolean reserves(String address) {
    return catchingUp.stream().anyMatch(uid -> pods.get(uid).text("status.podIP").equals(address));
  }

  /** Returns the runs of a pod's containers, with each one's last run before the import. */
  List<PodRuntime.Instance> withPast(String uid, List<PodRuntime.Instance> runs) {
    if (!pods.containsKey(uid)) {
      return runs;
    }
    var all = new ArrayList<PodRuntime.Instance>();
    for (Tree container : Pods.allContainers(pods.get(uid))) {
      Tree status = status(uid, container.text("name"));
      List<PodRuntime.Instance> own =
          runs.stream().filter(run -> run.name().equals(container.text("name"))).toList();
      // The kubelet keeps two runs.
      if (own.size() < 2) {
        past(container, status, own).ifPresent(all::add);
      }
      own.forEach(run ->
          all.add(
              continues(status, run) ? since(run, status.text("state.running.startedAt")) : run));
    }
    return all;
  }

  private static boolean continues(Tree status, PodRuntime.Instance run) {
    return status.has("state.running")
        && run.attempt() == status.count("restartCount")
        && run.startedNanos() > 0;
  }

  private static PodRuntime.Instance since(PodRuntime.Instance run, String date) {
    return new PodRuntime.Instance(
        run.id(),
        run.name(),
        run.attempt(),
        run.image(),
        run.imageId(),
        Times.parse(date),
        run.finishedNanos(),
        run.exitCode(),
        run.reason(),
        run.message(),
        run.current());
  }

  private Optional<PodRuntime.Instance> past(
      Tree container, Tree status, List<PodRuntime.Instance> own) {
    int attempt = status.count("restartCount");
    Tree ended =
        status.tree(status.has("state.terminated") ? "state.terminated" : "lastState.terminated");
    if (status.has("state.running")
        && lostPowerNanos > 0
        && own.stream().noneMatch(run -> continues(status, run))) {
      ended =
          status
              .tree("state.running")
              .putAll(
                  Tree.of(
                      "finishedAt",
                      Times.format(lostPowerNanos),
                      "exitCode",
                      ContainerRuntime.POWER_LOST,
                      "reason",
                      "Unknown"));
    } else if (status.has("state.running")) {
      attempt--;
    }
    if (ended.isEmpty() || attempt < 0) {
      return Optional.empty();
    }
    return Optional.of(
        new PodRuntime.Instance(
            status.text("containerID").replaceFirst(".*://", "") + "-imported",
            container.text("name"),
            attempt,
            container.text("image"),
            status.text("imageID"),
            Times.parse(ended.text("startedAt")),
            Math.clamp(
                Times.parse(ended.text("finishedAt")), 1, Math.max(startNanos, lostPowerNanos)),
            ended.count("exitCode"),
            ended.text("reason"),
            ended.text("message"),
            lostPowerNanos == 0));
  }

  private boolean is(Tree pod, Tree container, ObservedPrograms.State state) {
    return programs.of(pod, container).filter(program -> program.state() == state).isPresent();
  }

  /** Returns the result of a pull that is not made: it failed at the import, or a run continues. */
  Optional<PodRuntime.Pulled> pull(Tree pod, Tree container) {
    if (is(pod, container, ObservedPrograms.State.LACKS_IMAGE)) {
      return Optional.of(
          new PodRuntime.Pulled("it could not be pulled when the cluster was imported", 0));
    }
    return Optional.of(new PodRuntime.Pulled("", 0))
        .filter(_ -> resumes(pod.uid(), container.text("name")));
  }

  /** Returns the error of a container that is never created. */
  Optional<String> creationError(PodRuntime.Launch launch) {
    return Optional.of("it could not be created when the cluster was imported")
        .filter(_ -> is(launch.pod(), launch.container(), ObservedPrograms.State.STUCK));
  }

  /** Returns whether a container is new to the copy, and has a command that really runs. */
  boolean mayCallOthers(PodRuntime.Launch launch) {
    Tree container = launch.container();
    return Stream.of(
                "command",
                "args",
                "lifecycle",
                "startupProbe.exec",
                "readinessProbe.exec",
                "livenessProbe.exec")
            .anyMatch(container::has)
        && programs.of(launch.pod(), container).isEmpty();
  }

  /**
   * Returns a launch with its earlier restart count, without a hidden command, and with its exit.
   */
  PodRuntime.Launch adapt(PodRuntime.Launch launch) {
    Tree container = launch.container();
    boolean hidden = ObservedPrograms.hasHiddenCommand(container);
    return new PodRuntime.Launch(
        launch.pod(),
        container,
        Math.max(
            launch.attempt(),
            status(launch.pod().uid(), container.text("name")).count("restartCount")),
        hidden ? List.of() : launch.command(),
        hidden ? List.of() : launch.arguments(),
        launch.environment(),
        launch.mounts(),
        launch.role());
  }

  /** Returns how a container ends, unless the scenario or the usual simulation decides that. */
  Optional<SimAnnotations.Exit> exit(Tree pod, Tree container) {
    return programs
        .of(pod, container)
        .filter(_ -> scripted.of(PodHost.workload(pod), container.text("image")).exits().isEmpty())
        .map(program -> new SimAnnotations.Exit(program.exitCode(), program.runNanos()));
  }

  /**
   * Returns whether a probe fails because its container is younger than the imported ones were when
   * they became ready. These passed at a tick, so half a period is taken off, and a second for the
   * rounding of dates.
   */
  boolean isStarting(Tree pod, String name, Tree probe, long ageNanos) {
    return !continues(pod.uid())
        && probe.text("kind").matches("startup|readiness")
        && programs
            .startNanos(pod, Tree.of("name", name))
            .filter(nanos ->
                ageNanos
                    < Math.min(nanos, patienceNanos(probe))
                        - Times.seconds(probe.number("periodSeconds")) / 2
                        - Times.SECOND)
            .isPresent();
  }

  /**
   * A pod's time also covers its other probes and containers, so it is no reason to fail a startup
   * probe for good.
   */
  private static long patienceNanos(Tree probe) {
    return probe.text("kind").equals("readiness")
        ? Long.MAX_VALUE
        : Times.seconds(
            probe.number("initialDelaySeconds")
                + probe.number("periodSeconds") * (probe.number("failureThreshold") - 1));
  }

  /** Returns the result of a probe or a hook; empty if it is to be run. */
  Optional<PodRuntime.Health> health(Tree pod, String name, Tree handler) {
    Tree container =
        Pods.allContainers(pod).stream()
            .filter(one -> one.text("name").equals(name))
            .findFirst()
            .orElse(Tree.EMPTY);
    Optional<ObservedPrograms.State> state =
        programs.of(pod, container).map(ObservedPrograms.Program::state);
    if (state.isEmpty()) {
      return Optional.of(PodRuntime.Health.ASSUMED)
          .filter(_ -> handler.texts("exec.command").stream().anyMatch(HiddenValues::isHidden));
    }
    boolean fails =
        handler.text("kind").equals("readiness") && state.get() != ObservedPrograms.State.WORKS;
    return Optional.of(fails ? PodRuntime.Health.FAILED : PodRuntime.Health.ASSUMED);
  }
}
