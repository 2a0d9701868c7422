package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the containers of an imported cluster do, judged by their statuses, since their programs and
 * settings are unknown.
 *
 * <p>An imported container continues as it was. A new one fails only if all did that had the same
 * spec in its workload, or if no node could pull its image. Any other with a known or hidden
 * command works.
 */
public final class ObservedPrograms {
  private static final long TASK_NANOS = 30 * Times.SECOND;

  /** After a run of this length, the kubelet forgets a crash loop. */
  private static final long STABLE_NANOS = 10 * Times.MINUTE;

  /** A container that waits for longer to be created is stuck. */
  private static final long CREATION_NANOS = 5 * Times.MINUTE;

  /** The state in which a container was. */
  public enum State {
    WORKS,
    /** It runs, and fails its readiness probe. */
    UNREADY,
    CRASHES,
    /** Its image cannot be pulled. */
    LACKS_IMAGE,
    /** It is not created, for a reason that the copy lacks, such as a broken storage driver. */
    STUCK
  }

  /**
   * What a container does.
   *
   * @param runNanos the time from its start to its exit; {@code Long.MAX_VALUE} for never
   */
  public record Program(State state, int exitCode, long runNanos) {
    private static Program endless(State state) {
      return new Program(state, 0, Long.MAX_VALUE);
    }
  }

  private final long capturedNanos;

  /** By image, whether every attempt to pull it has failed; never iterated. */
  private final Map<String, Boolean> missingImages = new HashMap<>();

  /** By the uid of the pod, by its workload and spec, and by the command; never iterated. */
  private final Map<List<Object>, Program> programs = new HashMap<>();

  /** The images whose own user has satisfied {@code runAsNonRoot}; never iterated. */
  private final Set<String> nonRootImages = new HashSet<>();

  /**
   * By workload and container, the shortest time from a start until it was ready; never iterated.
   */
  private final Map<List<Object>, Long> startNanos = new HashMap<>();

  private final ImportedDisks disks;

  ObservedPrograms(ClusterCapture capture) {
    this.disks = new ImportedDisks(capture);
    this.capturedNanos = capture.capturedNanos();
    for (Tree pod : capture.all(ApiKind.POD)) {
      for (Tree container : Pods.allContainers(pod)) {
        observe(pod, container, status(pod, container.text("name")))
            .ifPresent(program -> add(pod, container, program));
      }
    }
  }

  /** Returns the statuses of a pod's init containers and its other ones. */
  public static List<Tree> statuses(Tree pod) {
    List<Tree> init = pod.trees("status.initContainerStatuses");
    List<Tree> main = pod.trees("status.containerStatuses");
    return init.isEmpty() ? main : Stream.concat(init.stream(), main.stream()).toList();
  }

  /** Returns the status of one container; empty if it has none. */
  public static Tree status(Tree pod, String container) {
    for (Tree status : statuses(pod)) {
      if (status.value("name").equals(container)) {
        return status;
      }
    }
    return Tree.EMPTY;
  }

  /** Returns whether the status of a container says that it has yet to be created. */
  public static boolean isCreating(Tree status) {
    return status.text("state.waiting.reason").matches("ContainerCreating|PodInitializing");
  }

  private void add(Tree pod, Tree container, Program program) {
    programs.put(key(pod.uid(), container), program);
    measureStart(pod, container);
    missingImages.merge(
        container.text("image"), program.state() == State.LACKS_IMAGE, Boolean::logicalAnd);
    Tree security = Pods.securityContext(pod, container);
    if (security.flag("runAsNonRoot")
        && !security.has("runAsUser")
        && program.state() != State.STUCK) {
      nonRootImages.add(container.text("image"));
    }
    Program next = program;
    if (program.state() == State.WORKS) {
      // The end of a task that still runs is a guess, which says nothing of the next one.
      next =
          status(pod, container.text("name")).has("state.terminated")
              ? program
              : usual(pod, container);
      programs.putIfAbsent(key(pod.namespace(), container), next);
    }
    if (program.state() != State.STUCK && !Owners.controller(pod).isEmpty()) {
      programs.merge(
          specKey(pod, container), next, (old, now) -> old.state() == State.WORKS ? old : now);
    }
  }

  /**
   * The date of a pod's readiness is that of its last change. A failed probe can only have made it
   * later, so the shortest time counts, and none that is longer than a start is likely to be.
   */
  private void measureStart(Tree pod, Tree container) {
    String started = status(pod, container.text("name")).text("state.running.startedAt");
    if (Conditions.holds(pod, "ContainersReady")
        && !started.isEmpty()
        && (container.has("readinessProbe") || container.has("startupProbe"))) {
      long lastStartNanos =
          statuses(pod).stream()
              .mapToLong(one -> Times.parse(one.text("state.running.startedAt")))
              .max()
              .orElseThrow();
      long nanos =
          Times.parse(Conditions.find(pod, "ContainersReady").text("lastTransitionTime"))
              - lastStartNanos;
      if (nanos >= 0 && nanos <= STABLE_NANOS && !isInit(pod, container)) {
        startNanos.merge(startKey(pod, container), nanos, Math::min);
      }
    }
  }

  /** Another version of a program is taken to start as slowly as this one. */
  private static List<Object> startKey(Tree pod, Tree container) {
    return specKey(pod, Tree.of("name", container.text("name")));
  }

  /**
   * Returns how long a container of any pod takes to pass its probes, if an imported pod of its
   * workload shows that.
   */
  public Optional<Long> startNanos(Tree pod, Tree container) {
    return Optional.ofNullable(startNanos.get(startKey(pod, container)));
  }

  /**
   * It outlasts {@code rollout restart}. The mounts are left out, since a token's has a random
   * name.
   */
  private static List<Object> specKey(Tree pod, Tree container) {
    String owner = Owners.controller(pod).text("name", pod.name());
    return List.of(
        pod.namespace(),
        owner.replace("-" + pod.labels().value("pod-template-hash"), "-"),
        container.without("volumeMounts"));
  }

  private static List<Object> key(String scope, Tree container) {
    return List.of(
        scope,
        container.text("name"),
        container.text("image"),
        container.texts("command"),
        container.texts("args"));
  }

  private static boolean isTask(Tree pod, Tree container) {
    return isInit(pod, container)
        ? !Pods.isSidecar(container)
        : Owners.controller(pod).text("kind").equals("Job");
  }

  private static boolean isInit(Tree pod, Tree container) {
    return pod.trees("spec.initContainers").stream()
        .anyMatch(one -> one.text("name").equals(container.text("name")));
  }

  private static Program usual(Tree pod, Tree container) {
    return isTask(pod, container)
        ? new Program(State.WORKS, 0, isInit(pod, container) ? Times.SECOND : TASK_NANOS)
        : Program.endless(State.WORKS);
  }

  private Optional<Program> observe(Tree pod, Tree container, Tree status) {
    boolean task = isTask(pod, container);
    Tree ended = status.tree("state.terminated");
    if (status.has("state.running")) {
      return Optional.of(running(pod, container, status));
    } else if (!ended.isEmpty()) {
      if (task && ended.number("exitCode") == 0) {
        return Optional.of(new Program(State.WORKS, 0, duration(ended)));
      }
      // An eviction or a deletion says nothing of the program.
      boolean byItself =
          Pods.isActive(pod) || (task && !pod.isDeleting() && !pod.has("status.reason"));
      return Optional.of(crash(ended)).filter(_ -> byItself);
    }
    return Pods.isFinished(pod) ? Optional.empty() : waiting(pod, container, status);
  }

  private Optional<Program> waiting(Tree pod, Tree container, Tree status) {
    Program stuck = Program.endless(State.STUCK);
    return switch (status.text("state.waiting.reason")) {
      case "", "InvalidImageName" -> Optional.empty();
      case "CrashLoopBackOff" -> Optional.of(crash(status.tree("lastState.terminated")));
      case "ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull" ->
          Optional.of(Program.endless(State.LACKS_IMAGE));
      case "ContainerCreating", "PodInitializing" ->
          Optional.of(stuck)
              .filter(_ -> Pods.allContainers(pod).getFirst().equals(container))
              .filter(_ -> age(pod.text("status.startTime")) > CREATION_NANOS)
              .filter(_ -> !disks.waitsForAnotherNode(pod));
      default ->
          Optional.of(stuck)
              .filter(_ -> !AssumedObjects.namesMissing(status.text("state.waiting.message")));
    };
  }

  private Program running(Tree pod, Tree container, Tree status) {
    long ageNanos = age(status.text("state.running.startedAt"));
    Tree last = status.tree("lastState.terminated");
    Tree probe = container.tree("readinessProbe");
    // The status of a pod on a lost node is that of its last report.
    boolean ready = status.flag("ready");
    if (!ready
        && status.number("restartCount") > 1
        && ageNanos <= duration(last)
        && duration(last) < STABLE_NANOS) {
      return crash(last);
    } else if (isTask(pod, container)) {
      return new Program(State.WORKS, 0, Math.max(TASK_NANOS, ageNanos));
    }
    long startsNanos =
        Times.seconds(
            probe.number("initialDelaySeconds")
                + probe.number("periodSeconds") * probe.number("failureThreshold"));
    boolean unready =
        !ready && !probe.isEmpty() && !status.isOff("started") && ageNanos > startsNanos;
    return Program.endless(unready ? State.UNREADY : State.WORKS);
  }

  private static Program crash(Tree ended) {
    return new Program(State.CRASHES, ended.count("exitCode") & 255, duration(ended));
  }

  private long age(String date) {
    return date.isEmpty() ? 0 : capturedNanos - Times.parse(date);
  }

  /** A container that could not start has no start time, or the year 1970. */
  private static long duration(Tree ended) {
    long startedNanos = Times.parse(ended.text("startedAt"));
    return startedNanos == 0
        ? 0
        : Math.max(0, Times.parse(ended.text("finishedAt")) - startedNanos);
  }

  /** Returns whether the command or the arguments of a container are a placeholder. */
  public static boolean hasHiddenCommand(Tree container) {
    return Stream.of("command", "args")
        .flatMap(field -> container.texts(field).stream())
        .anyMatch(HiddenValues::isHidden);
  }

  /** Returns whether an imported pod is meant to run, and has a container that does not work. */
  public boolean keepsFailing(Tree pod) {
    return Pods.isActive(pod) && has(pod, state -> state != State.WORKS);
  }

  /** Returns whether an image has run with {@code runAsNonRoot} and without another user. */
  public boolean ranAsNonRoot(String image) {
    return nonRootImages.contains(image);
  }

  /** Returns whether a pod has a container that is never created. */
  public boolean isStuck(Tree pod) {
    return has(pod, state -> state == State.STUCK);
  }

  private boolean has(Tree pod, Predicate<State> selected) {
    return Pods.allContainers(pod).stream()
        .map(container -> programs.get(key(pod.uid(), container)))
        .anyMatch(program -> program != null && selected.test(program.state()));
  }

  /** Returns what a container of any pod does; empty if the usual simulation decides. */
  public Optional<Program> of(Tree pod, Tree container) {
    return Optional.ofNullable(programs.get(key(pod.uid(), container)))
        .or(() -> Optional.ofNullable(programs.get(specKey(pod, container))))
        .or(() -> Optional.ofNullable(programs.get(key(pod.namespace(), container))))
        .or(() ->
            Optional.of(Program.endless(State.LACKS_IMAGE))
                .filter(_ -> missingImages.getOrDefault(container.text("image"), false)))
        .or(() -> Optional.of(usual(pod, container)).filter(_ -> hasHiddenCommand(container)));
  }
}
