package dev.swarmsim.simulator.advice.rehearsal;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.run.CommandEnd;
import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.runner.verdict.ScenarioRun;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Behaviour;
import dev.swarmsim.simulator.scenario.ClusterLayout;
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
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A run that is extended step by step, so that each step can depend on the effect of the last.
 * {@link #scenario} repeats it with the same trace hash. A subclass reads one orchestrator's
 * objects, and decides when they have settled.
 *
 * @param <R> the subclass
 */
public abstract class SteppedRun<R extends SteppedRun<R>> {

  /** The longest wait for the effect of one step. */
  public static final long MAX_SETTLE_NANOS = TimeUnit.HOURS.toNanos(6);

  private static final long MAX_SKIP_EVENTS = 2_000_000;
  private static final String STEP_ID = "try-";
  private static final long MAX_COMMAND_NANOS = TimeUnit.MINUTES.toNanos(10);
  private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /** Naming a check turns off the rest, which test the simulator and not the user's cluster. */
  private static final Expectations ONE_CHECK =
      Expectations.ofChecks(List.of(new Expectations.NamedCheck("one-leader-per-term", 0)));

  private final ScenarioSpec base;
  private final BooleanSupplier cancelled;
  private final ScenarioRun runner;
  private final List<Step> steps;
  private final SortedMap<String, String> files;
  private final Map<Long, CommandEnd> endsByStart = new HashMap<>();
  private final AtomicReference<CompletableFuture<R>> spare = new AtomicReference<>();
  private long nowNanos;
  private boolean timedOut;
  private int number;
  private Executor executor = Runnable::run;

  /**
   * Boots a scenario's cluster. Its random faults, clients and expectations are ignored.
   *
   * @param cancelled once true, any method that advances time throws {@link CancellationException}
   */
  protected SteppedRun(ScenarioSpec scenario, BooleanSupplier cancelled) {
    this.base =
        scenario
            .but()
            .endsNanos(Durations.MAX_NANOS)
            .network(scenario.network().over(NetworkModel.Wire.DIRECT))
            .workload(List.of())
            .swarm(Optional.empty())
            .liveness(Optional.empty())
            .expect(ONE_CHECK)
            .verdict(new ExpectedVerdict.Holds())
            .build();
    this.cancelled = cancelled;
    this.steps = new ArrayList<>(base.steps());
    this.files = new TreeMap<>(base.files().inline());
    this.runner = ScenarioRun.open(base, RunOptions.DEFAULT.watchedBy(new CommandEvents()));
  }

  /** Returns this run. */
  protected abstract R self();

  /** Opens a run of another scenario, which is cancelled with this one. */
  public abstract R reopen(ScenarioSpec other);

  /**
   * Returns the machine on which commands are typed.
   *
   * @throws RehearsalException if none accepts them
   */
  public abstract String manager();

  /** Returns a copy of the cluster as it is now. */
  public abstract NodeInventory<?> state();

  /** Returns the step for a line of the orchestrator's client. */
  protected abstract Action command(Target node, String line, Optional<Integer> exit);

  /** Called after each step, whose effect is yet to come. */
  protected abstract void disturbed();

  /** Returns whether the steps so far have had their full effect. */
  protected abstract boolean isSettled();

  /** Runs the scenario's own steps, and waits for their effect. */
  protected final void setUp() {
    pass(base.lastMentionedNanos());
    disturbed();
    settle();
  }

  /** Returns the stage, for reading and observing. */
  protected final WorldStage stage() {
    return runner.stage();
  }

  /** Returns what cancels this run. */
  protected final BooleanSupplier cancelled() {
    return cancelled;
  }

  /** Opens another run of the same cluster, without the steps added to this one. */
  public final R fresh() {
    CompletableFuture<R> opening = spare.getAndSet(null);
    R run = opening == null ? reopen(base) : Runs.join(List.of(opening)).getFirst();
    return run.repeatedOn(executor);
  }

  /** Like {@link #fresh}, on other machines. */
  public final R freshOn(ClusterLayout cluster) {
    return reopen(base.but().cluster(cluster).build()).repeatedOn(executor);
  }

  /** Sets the threads for further runs of this cluster. By default the caller performs them. */
  public final R repeatedOn(Executor threads) {
    executor = threads;
    return self();
  }

  /** Starts work that opens a run of its own, and shares no mutable state with other such work. */
  public final <T> CompletableFuture<T> beside(Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, executor);
  }

  /**
   * Lets the next {@link #fresh} return a run of the same scenario that another thread is opening.
   */
  public final void offerFresh(CompletableFuture<R> opening) {
    spare.set(opening);
  }

  /** Like {@link #fresh}, in a world in which these images cannot be pulled. */
  public final R freshWithout(Collection<String> images) {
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
    return reopen(base.but().containers(base.containers().but().images(byImage).build()).build());
  }

  /**
   * Continues with other random timings, and with another order wherever the real one is random.
   *
   * @param number selects the continuation; 0 changes nothing
   * @return this run
   */
  public final R shuffle(int number) {
    this.number = number;
    if (number != 0) {
      add(new Action.Shuffle(number), client(Map.of()));
    }
    return self();
  }

  /** Returns the number of its last {@link #shuffle}. */
  public final int number() {
    return number;
  }

  /** Returns the virtual time. */
  public final long nowNanos() {
    return nowNanos;
  }

  /** Returns the orchestrator's client, which can read these files by their paths. */
  protected final CommandClient client(Map<String, String> readable) {
    return stage()
        .cluster()
        .client(new ScenarioFiles(new TreeMap<>(readable), Optional.empty()), this::keep);
  }

  /**
   * Runs a command of the orchestrator's client on the {@link #manager} until it exits.
   *
   * @throws RehearsalException if it does not exit
   */
  public final CommandEnd type(List<String> words) {
    return type(manager(), words, client(Map.of()));
  }

  /** Like {@link #type(List)}, with a machine and a client. */
  protected final CommandEnd type(String node, List<String> words, CommandClient client) {
    String line = DockerCommandLine.ofStep(words);
    return type(exit -> command(new Target.Node(node), line, exit), client);
  }

  /** Starts a command, and does not wait for its exit. */
  protected final void begin(String node, List<String> words) {
    add(
        command(new Target.Node(node), DockerCommandLine.ofStep(words), Optional.empty()),
        client(Map.of()));
  }

  /**
   * Runs a line in the shell of a machine, until it ends.
   *
   * @throws RehearsalException if it does not end
   */
  public final CommandEnd typeOn(String node, String line) {
    String program = ScenarioCatalogue.SHELL;
    return type(
        exit -> Action.Command.of(program, new Target.Node(node), line, exit),
        stage().commands().client(program));
  }

  /** Runs a command; the function returns its step for an expected exit code. */
  private CommandEnd type(Function<Optional<Integer>, Action> command, CommandClient client) {
    Step step = add(command.apply(Optional.empty()), client);
    while (!endsByStart.containsKey(step.atNanos())) {
      if (nowNanos - step.atNanos() > MAX_COMMAND_NANOS) {
        throw new RehearsalException(
            "the %s command still runs after %s of simulated time; use one that exits"
                .formatted(client.name(), Durations.format(MAX_COMMAND_NANOS)));
      }
      pass(STEP_NANOS);
    }
    CommandEnd end = endsByStart.get(step.atNanos());
    steps.set(steps.size() - 1, step.doing(command.apply(Optional.of(end.exitCode()))));
    return end;
  }

  /** Stores a file for {@link #scenario}, and returns its text. */
  protected final String keep(String path, String text) {
    String known = files.putIfAbsent(path.replaceFirst("^\\./", ""), text);
    if (known != null && !known.equals(text)) {
      throw new UncheckedIOException(
          "the scenario has another file named " + path + "; give yours by its absolute path",
          new IOException(path));
    }
    return text;
  }

  /** Starts a fault. */
  public final void inject(Fault fault) {
    add(fault, client(Map.of()));
  }

  /** Cuts the power of machines. */
  public final void crash(List<String> machines) {
    inject(new NodeFault.Crash(Target.named(machines)));
  }

  /** Shuts a machine down, and waits until its containers have stopped and it is off. */
  public final void shutDown(String machine) {
    inject(new NodeFault.Shutdown(new Target.Node(machine)));
    long deadlineNanos = nowNanos + MAX_SETTLE_NANOS;
    while (stage().cluster().infrastructure().machine(machine).powered()
        && nowNanos < deadlineNanos) {
      pass(POLL_NANOS);
    }
  }

  private Step add(Action action, CommandClient client) {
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
    runner.add(step, client);
    runTo(atNanos);
    if (!targetsContainers) {
      disturbed();
    }
    return step;
  }

  /** Advances virtual time. */
  public final void pass(long nanos) {
    runTo(nowNanos + nanos);
  }

  /**
   * Like {@link #pass}, but skips the quiet time.
   *
   * @throws RehearsalException if so little of it is quiet that this would take long
   */
  public final void skip(long nanos) {
    add(new Action.Skip(nanos), client(Map.of()));
    long endNanos = nowNanos + nanos;
    long maxEvents = stage().events() + MAX_SKIP_EVENTS;
    while (nowNanos < endNanos) {
      pass(Math.min(MAX_COMMAND_NANOS, endNanos - nowNanos));
      if (stage().events() > maxEvents) {
        throw new RehearsalException(
            "the " + noun() + " is too busy to skip " + Durations.format(nanos));
      }
    }
  }

  /** Like {@link #skip}, for a time that is short enough to play if none of it is quiet. */
  public final void skipOrPass(long nanos) {
    add(new Action.Skip(nanos), client(Map.of()));
    pass(nanos);
  }

  /** Advances time until the cluster is quiet; returns false after {@link #MAX_SETTLE_NANOS}. */
  public final boolean settle() {
    return settle(() -> {});
  }

  /** Like {@link #settle()}, with a callback that may add steps. */
  public final boolean settle(Runnable eachSecond) {
    long deadlineNanos = nowNanos + MAX_SETTLE_NANOS;
    do {
      pass(POLL_NANOS);
      eachSecond.run();
    } while (nowNanos < deadlineNanos && !isSettled());
    timedOut |= nowNanos >= deadlineNanos;
    return nowNanos < deadlineNanos;
  }

  /** Records that a caller has stopped waiting for a cluster that is still changing. */
  public final void timeOut() {
    timedOut = true;
  }

  /** Returns whether any wait for the cluster to be quiet has ended at its limit. */
  public final boolean hasTimedOut() {
    return timedOut;
  }

  /** Throws {@link CancellationException} if the rehearsal was cancelled. */
  public final void checkCancelled() {
    if (cancelled.getAsBoolean()) {
      throw new CancellationException();
    }
  }

  private void runTo(long timeNanos) {
    checkCancelled();
    while (stage().nextNanos() <= timeNanos) {
      if (!runner.step()) {
        throw new RehearsalException(
            "the simulation of this "
                + noun()
                + " stopped: "
                + runner.end().failure().map(Failure::text).orElse("it reached its time limit"));
      }
    }
    nowNanos = timeNanos;
  }

  /** Returns the scenario that repeats the run so far, with every file that it has read. */
  public final ScenarioSpec scenario() {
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

  /** Returns the line and error of the first command of the opened scenario that failed. */
  public final Optional<String> failedSetup() {
    return base.steps().stream()
        .filter(step ->
            !step.mayFail()
                && step.action() instanceof Action.Command typed
                && typed.refused().isEmpty()
                && typed.exit().isEmpty())
        .flatMap(step ->
            Stream.ofNullable(endsByStart.get(step.atNanos()))
                .filter(end -> end.exitCode() != 0)
                .map(end -> "line " + step.line() + ": " + end.output().strip().replace('\n', ' ')))
        .findFirst();
  }

  /** Returns the trace hash of the run so far. */
  public final String traceHash() {
    return stage().traceHash();
  }

  private String noun() {
    return base.orchestrator().words().cluster();
  }

  private final class CommandEvents implements Observer {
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
