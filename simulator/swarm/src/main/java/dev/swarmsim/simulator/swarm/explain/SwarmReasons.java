package dev.swarmsim.simulator.swarm.explain;

import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.placement.Placed;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.base.text.Suggestions;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.check.SwarmObserver;
import dev.swarmsim.simulator.container.ContainerLifecycle;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.run.explain.Conclusion;
import dev.swarmsim.simulator.run.explain.ElectionRecorder;
import dev.swarmsim.simulator.run.explain.ExplanationText;
import dev.swarmsim.simulator.run.explain.HistoryEvent;
import dev.swarmsim.simulator.run.explain.NoSuchSubjectException;
import dev.swarmsim.simulator.run.explain.Reasons;
import dev.swarmsim.simulator.run.explain.TaskHistory;
import dev.swarmsim.simulator.run.explainer.Explainer;
import dev.swarmsim.simulator.swarm.world.Trouble;
import dev.swarmsim.simulator.swarm.world.Troubles;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Records the tasks and services of a swarm with their reasons. May be asked at any time. */
public final class SwarmReasons implements Reasons, SwarmObserver {
  /**
   * The subject that selects what disturbs the nodes and their networks, unless a service has this
   * name.
   */
  private static final String NODES = "nodes";

  private final TaskHistories tasks = new TaskHistories();
  private final ServiceHistories services = new ServiceHistories();
  private final Placements placements = new Placements();
  private final UpdateHistories updates = new UpdateHistories();
  private Optional<StoreCommit> latest = Optional.empty();

  private BiFunction<String, String, Optional<String>> obstacles = (_, _) -> Optional.empty();

  private Optional<Troubles> troubles = Optional.empty();

  /**
   * Sets what explains a missing vote.
   *
   * @param obstacles returns, for a candidate and a voter, what keeps the voter from replying now
   */
  public void explainSilenceWith(BiFunction<String, String, Optional<String>> obstacles) {
    this.obstacles = obstacles;
  }

  /** Sets what knows the causes outside the managers' objects. */
  public void explainMachinesWith(Troubles ofWorld) {
    troubles = Optional.of(ofWorld);
  }

  @Override
  public void committed(StoreCommit commit) {
    services.committed(commit);
    updates.committed(commit);
    tasks.committed(commit, placements);
    latest = Optional.of(commit);
  }

  /** Records the scheduler's placement decision for a task, before it is committed. */
  public void placed(Placed placed) {
    placements.placed(placed);
  }

  /**
   * Returns why a task is currently pending, one line per node or missing resource; empty if it is
   * not pending.
   */
  public List<String> waiting(String taskId) {
    return latest
        .map(commit -> Placements.whyWaiting(commit.store(), taskId, commit.timeNanos()))
        .orElse(List.of());
  }

  /** Returns the sorted names of all services, including removed ones. */
  public List<String> services() {
    return services.names();
  }

  /** Returns the history of a service; empty if it never existed. */
  public List<HistoryEvent> service(String name) {
    return services.of(name);
  }

  /** Returns the history of every task, oldest first. */
  public List<TaskHistory> tasks() {
    return tasks.all();
  }

  /** Returns the tasks with a name such as {@code web.3}, or with an id prefix; oldest first. */
  public List<TaskHistory> tasks(String nameOrId) {
    return tasks().stream()
        .filter(history ->
            history.name().equals(nameOrId)
                || (nameOrId.length() >= 6 && history.id().startsWith(nameOrId)))
        .toList();
  }

  /** Returns the policies that decided the current state of a service and its tasks. */
  private List<Conclusion> serviceConclusions(String name) {
    List<TaskHistory> own = tasks().stream().filter(task -> task.service().equals(name)).toList();
    return Stream.concat(
            diagnosis().stream().flatMap(diagnosis -> diagnosis.ofService(name, own).stream()),
            troubles.stream()
                .flatMap(known -> known.ofService(name).stream())
                .map(PolicyDiagnosis::conclusion))
        .toList();
  }

  /** Returns the policies that decided the current state of the slots of these tasks. */
  private List<Conclusion> taskConclusions(List<TaskHistory> selected) {
    List<String> names = selected.stream().map(TaskHistory::name).distinct().toList();
    List<TaskHistory> slots = tasks().stream().filter(task -> names.contains(task.name())).toList();
    return diagnosis().map(diagnosis -> diagnosis.ofSlots(slots)).orElse(List.of());
  }

  private Optional<PolicyDiagnosis> diagnosis() {
    return latest.map(commit ->
        new PolicyDiagnosis(
            commit,
            updates,
            troubles.map(Troubles::ofTasks).orElse(_ -> Optional.empty()),
            troubles.map(Troubles::silentNodes).orElse(Set.of())));
  }

  @Override
  public Optional<String> obstacle(String candidate, String voter) {
    return obstacles.apply(candidate, voter);
  }

  /**
   * Explains {@code nodes}, a service ({@code web}), or a task by name ({@code web.3}) or by an id
   * prefix of at least 6 characters. If policies decided its state, the last lines name each
   * setting, its value and what to change.
   */
  @Override
  public void explain(String subject, ExplanationText text) {
    if (!service(subject).isEmpty()) {
      explainService(subject, text);
    } else if (!tasks(subject).isEmpty()) {
      tasks(subject).forEach(history -> explainTask(history, text));
      Set<String> ids = tasks(subject).stream().map(TaskHistory::id).collect(Collectors.toSet());
      explainAssumptions(task -> ids.contains(task.getId()), text);
      taskConclusions(tasks(subject)).forEach(text::conclude);
    } else if (subject.equals(NODES) && troubles.isPresent()) {
      List<Trouble> found = troubles.get().ofNodes();
      if (found.isEmpty()) {
        text.title("no firewall, MTU, address or restore disturbs the nodes now");
      }
      found.stream().map(PolicyDiagnosis::conclusion).forEach(text::conclude);
    } else {
      throw new NoSuchSubjectException(
          "unknown service or task \"%s\"%s a service, a task such as web.3, or elections"
              .formatted(
                  subject,
                  nearest(subject)
                      .map(word -> "; did you mean \"" + word + "\"? Name")
                      .orElse("; name")));
    }
  }

  private Optional<String> nearest(String subject) {
    var known = new ArrayList<>(List.of(ElectionRecorder.SUBJECT, Explainer.QUORUM, NODES));
    known.addAll(services());
    tasks().stream().map(TaskHistory::name).distinct().forEach(known::add);
    return Suggestions.nearest(subject, known);
  }

  private void explainService(String name, ExplanationText text) {
    text.title("service " + name);
    service(name).forEach(text::event);
    text.title("latest event of each task");
    tasks().stream()
        .filter(history -> history.service().equals(name) && !history.deleted())
        .sorted(Comparator.comparing(TaskHistory::name, NaturalOrder.INSTANCE))
        .forEach(history -> {
          HistoryEvent last = history.events().getLast();
          text.event(
              new HistoryEvent(last.timeNanos(), history.name() + " " + last.what(), last.why()));
        });
    explainAssumptions(task -> task.getServiceAnnotations().getName().equals(name), text);
    serviceConclusions(name).forEach(text::conclude);
  }

  /** Lists what is assumed of the commands and health checks of running tasks and of jobs. */
  private void explainAssumptions(Predicate<Task> chosen, ExplanationText text) {
    var lines = new TreeSet<String>();
    for (ContainerLifecycle one :
        troubles.map(known -> known.containersOf(chosen)).orElse(List.of())) {
      if (one.runs() || one.task().hasJobIteration()) {
        one.describeAssumption().ifPresent(lines::add);
        one.healthAssumption()
            .filter(_ -> one.container().orElseThrow().health() == Container.Health.HEALTHY)
            .map("the health check passes; it needs %s, which is not simulated"::formatted)
            .ifPresent(lines::add);
      }
    }
    lines.forEach(line -> text.now("assumed: " + line));
  }

  private void explainTask(TaskHistory history, ExplanationText text) {
    text.title("task %s (%s)".formatted(history.name(), history.id()));
    history.events().forEach(text::event);
    waiting(history.id()).forEach(text::detail);
  }
}
