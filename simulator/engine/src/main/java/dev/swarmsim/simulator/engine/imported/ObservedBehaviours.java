package dev.swarmsim.simulator.engine.imported;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.agent.TaskError;
import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.HealthCheck;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.StoreSnapshot;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.TaskStatus;
import dev.swarmsim.simulator.scenario.Behaviour;
import dev.swarmsim.simulator.scenario.Distribution;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Infers from the task history how containers behave. A container spec whose tasks keep failing or
 * completing continues to do so; a changed spec is assumed to work, unless its image is missing.
 */
final class ObservedBehaviours {
  /** A task that ran for longer is not part of a restart loop. */
  private static final long MAX_LOOP_NANOS = TimeUnit.MINUTES.toNanos(10);

  private static final long JOB_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final long MIN_RUN_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** Errors caused by the node, not by the container. */
  private static final Pattern NODE_ERROR =
      Pattern.compile(
          "No such container.*|assigned node no longer.*|task: non-zero exit \\(255\\)");

  private record Key(String serviceId, ContainerSpec spec) {
    static Key of(Task task) {
      return new Key(task.getServiceId(), task.getSpec().getContainer());
    }
  }

  private record Ending(TaskStatus status, long afterNanos) {}

  // All are looked up only, never iterated.
  private final Map<Key, Ending> endings = new HashMap<>();
  private final Map<String, Long> jobNanos = new HashMap<>();
  private final Set<String> missingImages = new HashSet<>();
  private final Set<HealthCheck> passingChecks = new HashSet<>();
  private final SortedSet<String> notes = new TreeSet<>();

  private final NodeContents contents;

  ObservedBehaviours(StoreSnapshot objects, long capturedNanos, NodeContents contents) {
    this.contents = contents;
    var services = new HashMap<String, Service>();
    objects.getServicesList().forEach(service -> services.put(service.getId(), service));
    objects.getTasksList().stream()
        .sorted(Comparator.comparingLong(task -> task.getMeta().getCreatedAt()))
        .collect(Collectors.groupingBy(Key::of, LinkedHashMap::new, Collectors.toList()))
        .forEach((key, tasks) ->
            ending(services.get(key.serviceId()), tasks, capturedNanos)
                .ifPresent(ending -> add(key, tasks.getLast(), ending)));
    for (Task task : objects.getTasksList()) {
      if (task.getStatus().getState() == TaskState.RUNNING) {
        missingImages.remove(task.getSpec().getContainer().getImage());
        passingChecks.add(task.getSpec().getContainer().getHealthCheck());
      }
    }
  }

  private void add(Key key, Task newest, Ending ending) {
    endings.put(key, ending);
    if (ending.status().getState() == TaskState.COMPLETE) {
      jobNanos.put(key.serviceId(), ending.afterNanos());
    }
    String error = ending.status().getErr();
    if (TaskError.of(error) == TaskError.NO_IMAGE) {
      missingImages.add(key.spec().getImage());
    }
    if (!error.isEmpty()) {
      notes.add(
          "assumed: tasks of %s with %s keep failing until their container spec changes (%s)"
              .formatted(
                  newest.getServiceAnnotations().getName(),
                  key.spec().getImage().replaceFirst("@.*", ""),
                  error));
    }
  }

  /** Returns one sentence for each container spec that keeps failing. */
  List<String> notes() {
    return List.copyOf(notes);
  }

  boolean hasPassed(HealthCheck check) {
    return check.getTestCount() > 0 && passingChecks.contains(check);
  }

  Optional<String> failure(Service service) {
    return Optional.ofNullable(
            endings.get(new Key(service.getId(), service.getSpec().getTask().getContainer())))
        .map(ending -> ending.status().getErr())
        .filter(error -> !error.isEmpty());
  }

  private static Optional<Ending> ending(Service service, List<Task> tasks, long capturedNanos) {
    List<Task> ended = tasks.stream().filter(ObservedBehaviours::endedByItself).toList();
    if (ended.isEmpty()) {
      return Optional.empty();
    }
    Task last = ended.getLast();
    var ending = new Ending(last.getStatus(), runNanos(last, ended));
    if (last.hasJobIteration()) {
      return Optional.of(ending);
    }
    long longest = ended.stream().mapToLong(ObservedBehaviours::lifetimeNanos).max().orElseThrow();
    boolean exits = last.getStatus().getErr().isEmpty() || last.getStatus().getExitCode() != 0;
    boolean works =
        tasks.stream()
            .anyMatch(task ->
                task.getStatus().getState() == TaskState.RUNNING
                    && (!exits || capturedNanos - task.getStatus().getTimestamp() > longest));
    boolean repeats =
        ended.stream().map(ObservedBehaviours::slot).distinct().count() < ended.size()
            || ended.size() == tasks.size()
            || !exits
            || ended.stream()
                .anyMatch(task -> service.getUpdateStatus().getMessage().endsWith(task.getId()));
    return repeats && !works && ending.afterNanos() <= MAX_LOOP_NANOS
        ? Optional.of(ending)
        : Optional.empty();
  }

  private static boolean endedByItself(Task task) {
    TaskState state = task.getStatus().getState();
    return (state == TaskState.FAILED || state == TaskState.REJECTED || state == TaskState.COMPLETE)
        && !NODE_ERROR.matcher(task.getStatus().getErr()).matches();
  }

  static String slot(Task task) {
    return task.getSlot() == 0 ? task.getNodeId() : Long.toString(task.getSlot());
  }

  private static long lifetimeNanos(Task task) {
    return task.getStatus().getTimestamp() - task.getMeta().getCreatedAt();
  }

  /** Returns how long a task ran; a replacement spends the restart delay before that. */
  private static long runNanos(Task task, List<Task> ended) {
    boolean replacement =
        !task.hasJobIteration()
            && ended.stream().filter(other -> slot(other).equals(slot(task))).count() > 1;
    return Math.max(
        MIN_RUN_NANOS,
        lifetimeNanos(task) - (replacement ? Defaults.restartDelayNanos(task.getSpec()) : 0));
  }

  /** Returns a behaviour with what was observed about the task's container added. */
  Behaviour applyTo(Behaviour usual, Task task) {
    ContainerSpec spec = task.getSpec().getContainer();
    Behaviour.Failure creation =
        missingImages.contains(spec.getImage())
            ? always("No such image: " + spec.getImage())
            : usual.creation();
    Behaviour.Failure starting = usual.starting();
    List<Behaviour.Exit> exits = usual.exits();
    // An import lacks standalone containers and the DNS around the swarm, so the simulated shell
    // could fail a check that really passes.
    Optional<Behaviour.Health> health =
        hasPassed(spec.getHealthCheck()) ? Optional.of(Behaviour.Health.good()) : usual.health();
    Ending ending = endings.get(Key.of(task));
    if (ending == null) {
      boolean hidden =
          Stream.concat(spec.getCommandList().stream(), spec.getArgsList().stream())
              .anyMatch(HiddenValues::isHidden);
      exits =
          task.hasJobIteration() && hidden
              ? exit(jobNanos.getOrDefault(task.getServiceId(), JOB_NANOS), 0)
              : exits;
    } else if (ending.status().getState() == TaskState.REJECTED) {
      creation = always(ending.status().getErr());
    } else if (TaskError.of(ending.status().getErr()) == TaskError.UNHEALTHY) {
      health = Optional.of(Behaviour.Health.bad());
    } else if (ending.status().getErr().isEmpty()
        || TaskError.of(ending.status().getErr()) == TaskError.EXITED) {
      exits = exit(ending.afterNanos(), ending.status().getExitCode());
    } else {
      starting = always(ending.status().getErr().replaceFirst("^starting container failed: ", ""));
    }
    Optional<String> rejection = contents.rejection(task.getSpec(), task.getNodeId());
    if (rejection.isPresent()) {
      creation = always(rejection.get());
    } else if (contents.suffices(task.getSpec(), task.getNodeId())) {
      creation = usual.creation();
    }
    return new Behaviour(
        usual.image(),
        creation,
        usual.start(),
        starting,
        usual.stop(),
        exits,
        usual.memory(),
        health,
        usual.logs());
  }

  private static Behaviour.Failure always(String error) {
    return new Behaviour.Failure(1, Long.MAX_VALUE, Optional.of(error));
  }

  private static List<Behaviour.Exit> exit(long afterNanos, int code) {
    return List.of(new Behaviour.Exit(new Distribution.Fixed(afterNanos), code, 1, Long.MAX_VALUE));
  }
}
