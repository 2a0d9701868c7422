package dev.swarmsim.simulator.rehearsal;

import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.check.SwarmObserver;
import dev.swarmsim.simulator.cluster.ClusterObserver;
import dev.swarmsim.simulator.cluster.CommandEnd;
import dev.swarmsim.simulator.cluster.RunSettings;
import dev.swarmsim.simulator.cluster.SimCluster;
import dev.swarmsim.simulator.docker.Workspace;
import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Behaviour;
import dev.swarmsim.simulator.scenario.ContainerFault;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.swarm.SwarmCluster;
import dev.swarmsim.simulator.text.Durations;
import dev.swarmsim.simulator.verdict.ScenarioRun;
import dev.swarmsim.simulator.world.node.MachineState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * A run that is extended step by step, so that each step can depend on the effect of the last.
 * {@link #scenario} repeats it with the same trace hash.
 */
public final class Rehearsal {
  /** The longest wait for the effect of one step. */
  public static final long MAX_SETTLE_NANOS = TimeUnit.HOURS.toNanos(6);

  private static final long MAX_SKIP_EVENTS = 2_000_000;
  private static final String STEP_ID = "try-";
  private static final long MAX_COMMAND_NANOS = TimeUnit.MINUTES.toNanos(10);
  private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /** Naming a check turns off the rest, which test the simulator and not the user's swarm. */
  private static final Expectations ONE_CHECK =
      new Expectations(
          List.of(new Expectations.NamedCheck("one-leader-per-term", 0)),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          Optional.empty());

  private final ScenarioSpec base;
  private final BooleanSupplier cancelled;
  private final ScenarioRun runner;
  private final SwarmProbe probe;
  private final Quiescence quiescence;
  private final List<Step> steps;
  private final SortedMap<String, String> files;
  private final List<ImpactWatch> watches = new ArrayList<>();
  private final Map<Long, CommandEnd> endsByStart = new HashMap<>();
  private long nowNanos;
  private boolean rootRotated;

  private Rehearsal(ScenarioSpec swarm, BooleanSupplier cancelled) {
    this.base =
        swarm
            .but()
            .endsNanos(Durations.MAX_NANOS)
            .network(swarm.network().over(NetworkModel.Wire.DIRECT))
            .workload(List.of())
            .swarm(Optional.empty())
            .liveness(Optional.empty())
            .expect(ONE_CHECK)
            .verdict(new ExpectedVerdict.Holds())
            .build();
    this.cancelled = cancelled;
    this.steps = new ArrayList<>(base.steps());
    this.files = new TreeMap<>(base.files().inline());
    this.runner = ScenarioRun.open(base, RunSettings.DEFAULT.watchedBy(new Events()));
    this.probe = new SwarmProbe(SwarmCluster.of(runner.stage().cluster()).world());
    this.quiescence = new Quiescence(probe);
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
    var rehearsal = new Rehearsal(swarm, cancelled);
    rehearsal.pass(rehearsal.base.lastMentionedNanos());
    rehearsal.quiescence.disturb(rehearsal.nowNanos);
    rehearsal.settle();
    return rehearsal;
  }

  /** Opens another rehearsal of the same swarm, without the steps added to this one. */
  public Rehearsal fresh() {
    return open(base, cancelled);
  }

  /** Opens a rehearsal of another scenario, which is cancelled with this one. */
  public Rehearsal reopen(ScenarioSpec other) {
    return open(other, cancelled);
  }

  /** Like {@link #fresh}, in a world in which these images cannot be pulled. */
  public Rehearsal freshWithout(Collection<String> images) {
    Behaviour usual = Behaviour.standard();
    var missing =
        new Behaviour(
            new Behaviour.Image(true, usual.image().pull(), usual.image().pulling()),
            usual.creation(),
            usual.start(),
            usual.starting(),
            usual.stop(),
            usual.exits(),
            usual.memory(),
            usual.health(),
            usual.logs());
    var byImage = new TreeMap<>(base.containers().images());
    images.forEach(image -> byImage.put(image, missing));
    return open(
        base.but().containers(base.containers().but().images(byImage).build()).build(), cancelled);
  }

  /**
   * Continues with other random timings, and with another order where Docker's is random.
   *
   * @param number selects the continuation; 0 changes nothing
   * @return this rehearsal
   */
  public Rehearsal shuffle(int number) {
    if (number != 0) {
      add(new Action.Shuffle(number), Workspace.EMPTY);
    }
    return this;
  }

  /** Returns a copy of the swarm as it is now. */
  public SwarmState state() {
    return new SwarmState(probe, quiescence.restarting());
  }

  /** Starts measuring the impact of the following steps. */
  public ImpactWatch watch() {
    watches.add(new ImpactWatch(probe, nowNanos));
    return watches.getLast();
  }

  /** Returns the virtual time. */
  public long nowNanos() {
    return nowNanos;
  }

  /**
   * Returns the machine for docker commands: the leader, else a live manager.
   *
   * @throws RehearsalException if no manager is up
   */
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
    Step step =
        add(
            command(node, words, Optional.empty()),
            path -> workspace.read(path).map(text -> keep(path, text)));
    while (!endsByStart.containsKey(step.atNanos())) {
      if (nowNanos - step.atNanos() > MAX_COMMAND_NANOS) {
        throw new RehearsalException(
            "the docker command still runs after "
                + Durations.format(MAX_COMMAND_NANOS)
                + " of simulated time; use one that exits");
      }
      pass(STEP_NANOS);
    }
    CommandEnd end = endsByStart.get(step.atNanos());
    steps.set(steps.size() - 1, step.doing(command(node, words, Optional.of(end.exitCode()))));
    return end;
  }

  private static Action command(String node, List<String> words, Optional<Integer> exit) {
    return new Action.Docker(
        new Target.Node(node),
        StepWords.join(words),
        List.of(),
        List.of(),
        Optional.empty(),
        exit,
        Optional.empty());
  }

  /** Stores a file for {@link #scenario}, and returns its text. */
  private String keep(String path, String text) {
    String known = files.putIfAbsent(path.replaceFirst("^\\./", ""), text);
    if (known != null && !known.equals(text)) {
      throw new UncheckedIOException(
          "the scenario has another file named " + path + "; give yours by its absolute path",
          new IOException(path));
    }
    return text;
  }

  /** Starts a fault. */
  public void inject(Fault fault) {
    add(fault, Workspace.EMPTY);
  }

  /** Shuts a machine down, and waits until its containers have stopped and it is off. */
  public void shutDown(String machine) {
    inject(new NodeFault.Shutdown(new Target.Node(machine)));
    long deadlineNanos = nowNanos + MAX_SETTLE_NANOS;
    while (probe.world().state(machine) != MachineState.OFF && nowNanos < deadlineNanos) {
      pass(POLL_NANOS);
    }
  }

  private Step add(Action action, Workspace workspace) {
    // A step from a file precedes all other events of its time, so use a time that has none.
    long atNanos = nowNanos;
    do {
      atNanos += STEP_NANOS;
      runTo(atNanos - 1);
    } while (runner.nextNanos().equals(OptionalLong.of(atNanos)));
    boolean targetsContainers = action instanceof ContainerFault;
    var step =
        new Step(
            Optional.of(STEP_ID + (steps.size() + 1)),
            atNanos,
            action,
            Optional.empty(),
            0,
            targetsContainers);
    steps.add(step);
    runner.add(step, probe.world().client(workspace));
    runTo(atNanos);
    if (!targetsContainers) {
      quiescence.disturb(nowNanos);
    }
    return step;
  }

  /** Advances virtual time. */
  public void pass(long nanos) {
    runTo(nowNanos + nanos);
  }

  /**
   * Like {@link #pass}, but skips the quiet time.
   *
   * @throws RehearsalException if so little of it is quiet that this would take long
   */
  public void skip(long nanos) {
    add(new Action.Skip(nanos), Workspace.EMPTY);
    long endNanos = nowNanos + nanos;
    long maxEvents = probe.world().queue().executed() + MAX_SKIP_EVENTS;
    while (nowNanos < endNanos) {
      pass(Math.min(MAX_COMMAND_NANOS, endNanos - nowNanos));
      if (probe.world().queue().executed() > maxEvents) {
        throw new RehearsalException("the swarm is too busy to skip " + Durations.format(nanos));
      }
    }
  }

  /** Advances time until the swarm is quiet; returns false after {@link #MAX_SETTLE_NANOS}. */
  public boolean settle() {
    return settle(() -> {});
  }

  /** Like {@link #settle()}, with a callback that may add steps. */
  public boolean settle(Runnable eachSecond) {
    long deadlineNanos = nowNanos + MAX_SETTLE_NANOS;
    do {
      pass(POLL_NANOS);
      eachSecond.run();
    } while (nowNanos < deadlineNanos && !quiescence.isReached(nowNanos));
    return nowNanos < deadlineNanos;
  }

  /** Throws {@link CancellationException} if the rehearsal was cancelled. */
  public void checkCancelled() {
    if (cancelled.getAsBoolean()) {
      throw new CancellationException();
    }
  }

  private void runTo(long timeNanos) {
    checkCancelled();
    while (probe.world().queue().nextNanos() <= timeNanos) {
      if (!runner.step()) {
        throw new RehearsalException(
            "the simulation of this swarm stopped: "
                + runner.end().failure().map(Failure::text).orElse("it reached its time limit"));
      }
    }
    nowNanos = timeNanos;
  }

  /** Returns the scenario that repeats the run so far, with every file that it has read. */
  public ScenarioSpec scenario() {
    return base.but()
        .steps(steps)
        .files(new ScenarioFiles(files, Optional.empty()))
        .endsNanos(nowNanos)
        .build();
  }

  /**
   * Returns the time of the first step that a rehearsal added to a scenario; empty if it added
   * none.
   */
  public static OptionalLong firstStepNanos(ScenarioSpec run) {
    return run.steps().stream()
        .filter(step -> step.id().orElse("").startsWith(STEP_ID))
        .mapToLong(Step::atNanos)
        .min();
  }

  /** Returns the line and error of the first docker step of the opened scenario that failed. */
  public Optional<String> failedSetup() {
    return base.steps().stream()
        .filter(
            step ->
                !step.mayFail()
                    && step.action() instanceof Action.Docker docker
                    && docker.refused().isEmpty()
                    && docker.exit().isEmpty())
        .flatMap(
            step ->
                Stream.ofNullable(endsByStart.get(step.atNanos()))
                    .filter(end -> end.exitCode() != 0)
                    .map(
                        end ->
                            "line " + step.line() + ": " + end.output().strip().replace('\n', ' ')))
        .findFirst();
  }

  /** Returns the trace hash of the run so far. */
  public String traceHash() {
    return probe.world().trace().hash();
  }

  private final class Events implements ClusterObserver, SwarmObserver {
    @Override
    public void attached(SimCluster cluster) {
      SwarmCluster.of(cluster).watchedBy(this);
    }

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

    @Override
    public void commandEnded(CommandEnd end) {
      endsByStart.put(end.startNanos(), end);
    }

    @Override
    public void fileRead(String path, String text) {
      keep(path, text);
    }
  }
}
