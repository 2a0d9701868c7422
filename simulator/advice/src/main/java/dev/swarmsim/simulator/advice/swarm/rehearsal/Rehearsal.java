package dev.swarmsim.simulator.advice.swarm.rehearsal;

import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.rehearsal.RehearsalException;
import dev.swarmsim.simulator.advice.rehearsal.SteppedRun;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.check.SwarmObserver;
import dev.swarmsim.simulator.docker.Workspace;
import dev.swarmsim.simulator.run.CommandEnd;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.swarm.SwarmCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;

/** A {@link SteppedRun} on a swarm. */
public final class Rehearsal extends SteppedRun<Rehearsal> {
  private final SwarmProbe probe;
  private final UserAssumptions assumptions;
  private final RestartLoops loops;
  private final Quiescence quiescence;
  private final Unknowns unknowns;
  private final List<ImpactWatch> watches = new ArrayList<>();
  private boolean rootRotated;

  private Rehearsal(ScenarioSpec swarm, UserAssumptions assumptions, BooleanSupplier cancelled) {
    super(swarm, cancelled);
    this.assumptions = assumptions;
    SwarmCluster cluster = SwarmCluster.of(stage().cluster());
    this.probe = new SwarmProbe(cluster.world());
    this.unknowns = Unknowns.of(swarm);
    this.loops = new RestartLoops(probe, unknowns.contents());
    this.quiescence = new Quiescence(probe, loops);
    var events = new Events();
    stage().watchedBy(events);
    cluster.watchedBy(events);
  }

  /** Opens a rehearsal that cannot be cancelled. */
  public static Rehearsal open(ScenarioSpec swarm) {
    return open(swarm, () -> false);
  }

  /**
   * Runs a scenario's steps and waits for their effect. Its random faults, clients and expectations
   * are ignored.
   *
   * @param cancelled once true, any method that advances time throws {@link CancellationException}
   */
  public static Rehearsal open(ScenarioSpec swarm, BooleanSupplier cancelled) {
    return open(swarm, UserAssumptions.none(), cancelled);
  }

  /** Opens a rehearsal whose results are judged with what the user has stated. */
  public static Rehearsal open(
      ScenarioSpec swarm, UserAssumptions assumptions, BooleanSupplier cancelled) {
    var rehearsal = new Rehearsal(swarm, assumptions, cancelled);
    rehearsal.setUp();
    return rehearsal;
  }

  @Override
  protected Rehearsal self() {
    return this;
  }

  @Override
  public Rehearsal reopen(ScenarioSpec other) {
    return open(other, assumptions, cancelled());
  }

  /** Returns what the user has stated. */
  public UserAssumptions assumptions() {
    return assumptions;
  }

  @Override
  protected void disturbed() {
    quiescence.disturb(nowNanos());
  }

  @Override
  protected boolean isSettled() {
    return quiescence.isReached(nowNanos());
  }

  @Override
  protected Action command(Target node, String line, Optional<Integer> exit) {
    return Action.Command.of("docker", node, line, exit);
  }

  @Override
  public SwarmState state() {
    return new SwarmState(probe, loops, unknowns, assumptions);
  }

  /** Starts measuring the impact of the following steps. */
  public ImpactWatch watch() {
    watches.add(new ImpactWatch(probe, loops.status().ignored(), nowNanos()));
    return watches.getLast();
  }

  /** Returns the leader, else a live manager. */
  @Override
  public String manager() {
    return probe
        .world()
        .leader()
        .or(() -> probe.world().liveManagers().stream().findFirst())
        .orElseThrow(
            () -> new RehearsalException("no manager of this swarm is up; start one first"));
  }

  /** Returns the desired tasks whose containers run, whether or not they are healthy yet. */
  public List<Task> startedTasks() {
    return probe.store().all(ObjectKind.TASK).stream()
        .filter(task -> SwarmState.isDesired(task) && probe.container(task).isPresent())
        .toList();
  }

  /** Returns the machines of those nodes that are up. */
  public List<String> upAmong(List<Node> nodes) {
    return nodes.stream()
        .map(Node::getId)
        .filter(probe::isUp)
        .map(id -> probe.machine(id).orElseThrow().hostname())
        .toList();
  }

  /** Returns whether a rotation of the root certificate has been completed since the start. */
  public boolean hasRotatedRoot() {
    return rootRotated;
  }

  /** Runs a docker command that reads no files. */
  public CommandEnd docker(String node, List<String> words) {
    return docker(node, words, Workspace.EMPTY);
  }

  /**
   * Runs a docker command until it exits.
   *
   * @param words the words after {@code docker}, preceded by any {@code NAME=VALUE}
   * @throws RehearsalException if it does not exit
   */
  public CommandEnd docker(String node, List<String> words, Workspace workspace) {
    return type(
        node,
        words,
        probe.world().client(path -> workspace.read(path).map(text -> keep(path, text))));
  }

  /** Unlocks a manager. The command waits for a quorum, and this method does not. */
  public void unlock(String node, String key) {
    begin(node, List.of("swarm", "unlock", "<<<", key));
  }

  private final class Events implements Observer, SwarmObserver {

    @Override
    public void committed(StoreCommit commit) {
      // Imported objects are no changes, and they arrive while the run is being opened.
      if (commit.isImport()) {
        return;
      }
      quiescence.committed(commit);
      for (StoreEvent<?> event : commit.events()) {
        rootRotated |= event.about(ObjectKind.CLUSTER).filter(Events::endsRotation).isPresent();
      }
      watches.removeIf(ImpactWatch::isClosed);
      watches.forEach(watch -> watch.committed(commit));
    }

    private static boolean endsRotation(StoreEvent<Cluster> event) {
      return event.before().filter(old -> !old.getRootRotation().isEmpty()).isPresent()
          && event.object().getRootRotation().isEmpty();
    }

    @Override
    public void worldChanged(WorldChange change) {
      watches.removeIf(ImpactWatch::isClosed);
      watches.forEach(watch -> watch.machinesChanged(probe.world().nowNanos()));
    }
  }
}
