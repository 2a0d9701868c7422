package dev.swarmsim.sweep;

import dev.swarmsim.server.observed.ApiCall;
import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.steps.StepSequence;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.commandline.Passwords;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Plays the scenario once with the program, each phase until {@link Waiting} finds it at rest. The
 * scenario's time, which its expectations use, jumps from one phase to the next.
 */
final class ProgramRun {
  private static final String RESTLESS = "never comes to rest";

  /**
   * What to run.
   *
   * @param baseline empty while it is being learned
   * @param patient whether the program gets the long patience to repair a difference
   */
  record Setup(
      ScenarioSpec scenario,
      Supervisor.Mode mode,
      Optional<Baseline> baseline,
      Optional<SweepTrial> trial,
      boolean patient) {}

  private final Setup setup;
  private final SweepSettings settings;
  private final IgnorePatterns ignored;
  private final SweptCluster cluster;
  private final ProgramTraffic traffic;
  private final Supervisor supervisor;
  private final Map<String, String> variables;
  private final Waiting waiting;
  private final ProgramOutput output = new ProgramOutput();

  private final RestExpectations expectations;
  private final List<Rest> rests = new ArrayList<>();
  private final List<Deviation> deviations = new ArrayList<>();
  private Optional<String> doubt = Optional.empty();
  private boolean fired;
  private boolean lastPhase;
  private Rest now = Rest.EMPTY;

  ProgramRun(
      Setup setup,
      Program program,
      SweepSettings settings,
      IgnorePatterns ignored,
      SweptCluster cluster) {
    this.setup = setup;
    this.settings = settings;
    this.ignored = ignored;
    this.cluster = cluster;
    this.expectations =
        cluster.ask(stage -> new RestExpectations(stage.cluster(), setup.scenario()));
    this.traffic =
        new ProgramTraffic(
            cluster,
            setup.trial(),
            call -> setup.baseline().map(clean -> clean.names().of(call)).orElse(call),
            ignored);
    this.waiting =
        new Waiting(
            setup.mode(),
            settings.patienceNanos(),
            settings.timeoutNanos(),
            setup.patient() || setup.baseline().isEmpty());
    this.variables = program.variables();
    this.supervisor =
        new Supervisor(
            program,
            setup.mode(),
            setup.trial().map(SweepTrial::fault),
            cluster,
            traffic,
            output,
            () -> waiting.programStarted(System.nanoTime()));
  }

  /**
   * Runs until the end or the first deviation, and writes the program's output into a directory.
   *
   * @throws InterruptedException also if the user has stopped the sweep
   */
  RunOutcome run(Path directory) throws IOException, InterruptedException {
    ScenarioSpec scenario = setup.scenario();
    long[] times =
        LongStream.concat(LongStream.of(0), scenario.steps().stream().mapToLong(Step::atNanos))
            .distinct()
            .sorted()
            .toArray();
    try (supervisor) {
      for (int i = 0; i < times.length && deviations.isEmpty(); i++) {
        lastPhase = i == times.length - 1;
        play(times[i], lastPhase ? scenario.endsNanos() : times[i + 1]);
      }
    }
    if (deviations.isEmpty() && setup.baseline().isEmpty()) {
      doubt = cluster.ask(_ -> expectations.untested());
    }
    cluster.live().violations().first().stream()
        .findFirst()
        .ifPresent(broken -> {
          doubt = Optional.of("the cluster has broken its built-in check " + broken.check());
          deviations.add(new Deviation(Deviation.Kind.EXPECTATION, broken.check(), broken.text()));
        });
    output.hide(cluster.journal().secrets().orElseThrow().forProse(), variables);
    Files.write(directory.resolve("output.txt"), output.text().getBytes(StandardCharsets.UTF_8));
    return new RunOutcome(
        setup.baseline().isEmpty() ? rests : List.of(),
        deviations,
        traffic.hasFired() || cluster.ask(_ -> traffic.isBehind()),
        doubt,
        waiting.wasSlow(),
        supervisor.isDone(),
        supervisor.hasExited(),
        obstacles(),
        RunOutcome.lastLines(output),
        directory);
  }

  private List<String> obstacles() {
    var clauses = new ArrayList<String>();
    List<String> forbidden = cluster.ask(_ -> traffic.forbidden());
    if (!forbidden.isEmpty()) {
      clauses.add("it was forbidden to " + Prose.list(forbidden));
    }
    List<String> leases = supervisor.resumption().awaitedLeases();
    if (!leases.isEmpty()) {
      clauses.add("it asked for " + Prose.list(leases) + ", but never became the holder");
    }
    return clauses;
  }

  private void play(long fromNanos, long toNanos) throws IOException, InterruptedException {
    boolean hasFault = setup.trial().filter(trial -> trial.phaseNanos() == fromNanos).isPresent();
    waiting.phaseBegan(System.nanoTime(), hasFault);
    if (fromNanos == 0) {
      runSteps(0);
      do {
        skip(Waiting.REACTION_NANOS);
      } while (waiting.hasWork(clusterState()));
    }
    long endNanos = cluster.ask(WorldStage::nowNanos) + toNanos - fromNanos;
    cluster.run(_ -> traffic.beginPhase(fromNanos));
    supervisor.expect(routine());
    if (fromNanos > 0) {
      runSteps(fromNanos);
    } else if (deviations.isEmpty()) {
      testExpectations(0);
      // The prepared objects are no change by the program.
      now = read();
      settings.account().ifPresent(cluster::actAs);
      supervisor.start();
    }
    waiting.stepsEnded();
    boolean rested = awaitRest(endNanos);
    boolean restarts =
        setup
            .trial()
            .filter(trial -> trial.restartNanos().equals(OptionalLong.of(fromNanos)))
            .isPresent();
    if (restarts && deviations.isEmpty()) {
      supervisor.close();
      cluster.run(_ -> traffic.restartAtRest());
      supervisor.restart("killed at rest");
      rested = awaitRest(endNanos);
    }
    if (rested) {
      rests.add(now);
      testExpectations(toNanos);
    }
  }

  /**
   * Waits for a rest, and adds its differences. Returns false if the run has failed before.
   *
   * @param endNanos the virtual time of the next steps
   */
  private boolean awaitRest(long endNanos) throws IOException, InterruptedException {
    while (deviations.isEmpty()) {
      tick();
      if (deviations.isEmpty() && isQuiet()) {
        long gapNanos = endNanos - cluster.ask(WorldStage::nowNanos);

        boolean matches = setup.baseline().isPresent() && !isUnfinished();
        long skipNanos = waiting.nextSkipNanos(gapNanos, matches, clusterState());
        if (skipNanos == 0) {
          deviations.addAll(differences());
          return true;
        }
        skip(skipNanos);
      }
    }
    return false;
  }

  private void runSteps(long atNanos) throws IOException, InterruptedException {
    List<Step> steps = setup.scenario().steps();
    for (int i = 0; i < steps.size() && deviations.isEmpty(); i++) {
      if (steps.get(i).atNanos() == atNanos) {
        runStep(i, steps.get(i));
      }
    }
  }

  private void runStep(int index, Step step) throws IOException, InterruptedException {
    while (cluster.ask(traffic::isInOutage) && deviations.isEmpty()) {
      tick();
    }
    waiting.stepBegan(step.action() instanceof Fault);
    // A real command takes time to start, in which the cluster establishes a new definition.
    skip(Waiting.TICK_NANOS);
    cluster.startStep(index);
    StepSequence sequence = cluster.ask(_ -> cluster.live().playedSteps());
    while (!cluster.ask(_ -> sequence.ended())
        && deviations.isEmpty()
        && waiting.awaitsStep(clusterState())) {
      tick();
    }
    Optional<String> error =
        cluster.ask(_ -> sequence.ended() ? sequence.error() : Optional.of("it does not end"));
    if (error.isPresent() && deviations.isEmpty()) {
      if (cluster.ask(traffic::isInOutage)) {
        doubt =
            Optional.of(
                "the loss of the quorum has also hit the scenario's step in line " + step.line());
      }
      deviations.add(
          new Deviation(
              Deviation.Kind.STEP,
              "line " + step.line(),
              Passwords.hide(step.action().toString()) + ": " + error.get()));
      deviations.addAll(differences());
    }
  }

  private void testExpectations(long untilNanos) {
    for (CheckResult broken : cluster.ask(_ -> expectations.failuresAt(untilNanos))) {
      deviations.add(
          new Deviation(
              Deviation.Kind.EXPECTATION,
              "\"" + broken.name() + "\"",
              "line " + broken.line() + ": " + broken.detail()));
    }
  }

  /** Lets a little time pass, and looks at the program and the cluster. */
  private void tick() throws IOException, InterruptedException {
    if (supervisor.state().isRunning()) {
      TimeUnit.NANOSECONDS.sleep(Waiting.TICK_NANOS);
    }
    if (settings.stop().interrupted().getAsBoolean()) {
      throw new InterruptedException();
    }
    // Read before the program's state, so that a pause of this thread cannot make the program late.
    long nowNanos = System.nanoTime();
    supervisor.supervise().ifPresent(deviations::add);
    skip(waiting.beginTick(nowNanos, supervisor.state(), supervisor.wasBusy(), clusterState()));

    Rest before = now;
    now = read();
    Waiting.ClusterState state = clusterState();
    boolean changed = now.differsFrom(before);
    Optional<Waiting.Timeout> timeout =
        waiting.endTick(nowNanos, writeSince(before), changed, state);
    limitWrites();
    if (timeout.isPresent() && deviations.isEmpty()) {
      report(timeout.get(), before);
    }
    if (state.watchBehind() && isTimeToRelease()) {
      cluster.run(_ -> traffic.release());
      waiting.faultFired(System.nanoTime());
    }
    if (traffic.hasFired() && !fired) {
      fired = true;
      waiting.faultFired(System.nanoTime());
    }
    if (!deviations.isEmpty() || timeout.isPresent()) {
      deviations.addAll(differences());
    }
  }

  private Rest read() {
    boolean ended = supervisor.isDone();
    return cluster.ask(_ -> traffic.rest(now, ended));
  }

  private Waiting.ClusterState clusterState() {
    return cluster.ask(stage ->
        new Waiting.ClusterState(
            cluster.observer().isWorking(), traffic.isInOutage(stage), traffic.isBehind()));
  }

  private Waiting.Write writeSince(Rest before) {
    boolean sent = traffic.sentWrite();
    if (now.writes() > before.writes()) {
      return Waiting.Write.ACCEPTED;
    }
    return sent ? Waiting.Write.SENT : Waiting.Write.NONE;
  }

  private void limitWrites() {
    int maxWrites =
        Math.min(
            RequestLog.MAX_REQUESTS,
            setup
                .baseline()
                .map(clean -> 100 + 10 * clean.rest(rests.size()).writes())
                .orElse(Integer.MAX_VALUE));
    if (now.writes() >= maxWrites) {
      stuck(
          RESTLESS,
          "it has made %d writes or more, lately to %s"
              .formatted(
                  maxWrites,
                  now.requests().stream()
                      .map(Rest.Request::call)
                      .filter(ApiCall::isWrite)
                      .toList()
                      .getLast()));
    }
  }

  private void report(Waiting.Timeout timeout, Rest before) {
    String limit = "the timeout of " + Durations.format(settings.timeoutNanos());
    switch (timeout) {
      case CONNECTION ->
          stuck(
              "never connects",
              "it sent no request within %s; it must take its server from KUBECONFIG or DOCKER_HOST"
                  .formatted(limit));
      case RESUMPTION -> notResumed(limit);
      case END_OF_SCRIPT -> stuck("hangs", "it did not end within " + limit);
      case REST_OF_PROGRAM ->
          restless(RESTLESS, "after " + limit + " it still changes the cluster", before);
      case REST_OF_CLUSTER ->
          restless(
              "runs on a cluster that keeps changing",
              "after " + limit + " objects still change without a write; ignore them",
              before);
    }
  }

  /**
   * A program that leaves wrong objects for that long has failed, unless it waits for its lease.
   */
  private void notResumed(String limit) {
    if (supervisor.resumption().awaitsLease() || differences().isEmpty()) {
      doubt =
          Optional.of(
              "the restarted program has not resumed its work, so the trial has tested nothing");
      deviations.add(
          new Deviation(
              Deviation.Kind.NOT_RESUMED,
              "",
              "within " + limit + ", " + supervisor.resumption().shortfall()));
    }
  }

  private void restless(String how, String detail, Rest before) {
    stuck(how, detail);
    new Baseline(List.of(List.of(before)))
        .compare(List.of(now))
        .forEach(change -> stuck(how, "last change: " + change.detail()));
  }

  private void stuck(String how, String detail) {
    deviations.add(new Deviation(Deviation.Kind.STUCK, how, detail));
  }

  private boolean isTimeToRelease() {
    boolean manyWrites = now.writes() > 10 + 2 * cleanRest().writes();
    if (traffic.isStale()) {
      return waiting.hasLaggedEnough(manyWrites);
    }
    return setup.trial().orElseThrow().fault() == SweepFault.BREAK_WATCH
        || waiting.releasesWatch(
            manyWrites,
            () ->
                !lastPhase
                    && cluster.ask(_ -> traffic.due().isPresent())
                    && !isUnfinished()
                    && differences().isEmpty());
  }

  private boolean isQuiet() {
    if (setup.baseline().isEmpty()) {
      return waiting.isQuietInCleanRun(now.routine().stream().anyMatch(ApiCall::isWatch));
    } else if (traffic.isStale()) {
      return false;
    }
    boolean watchesAsUsual =
        !cluster.ask(_ -> traffic.isBehind()) && now.routine().containsAll(routine());
    return waiting.isQuietInTrial(this::isUnfinished, watchesAsUsual, lastPhase);
  }

  /** Returns whether the program may have work left. Ignored differences show that too. */
  private boolean isUnfinished() {
    return setup.baseline().orElseThrow().effects(rests.size()).areMissingIn(now)
        || comparison().stream().anyMatch(one -> !one.kind().isIrreparable());
  }

  private List<Deviation> comparison() {
    List<Rest> run = Stream.concat(rests.stream(), Stream.of(now)).toList();
    return setup.baseline().map(clean -> clean.compare(run)).orElse(List.of());
  }

  /** Returns how the present phase ends without a fault. */
  private Rest cleanRest() {
    return setup.baseline().orElseThrow().rest(rests.size());
  }

  /** Returns the watches or reads with which the program waits for work after the present phase. */
  private Set<ApiCall> routine() {
    var calls = new HashSet<ApiCall>();
    setup.baseline().ifPresent(clean -> calls.addAll(clean.routine(rests.size())));
    calls.removeIf(call -> ignored.includes(call.toString()));
    return calls;
  }

  private List<Deviation> differences() {
    var all = new ArrayList<>(comparison());
    supervisor.crash().ifPresent(all::add);
    all.removeIf(ignored::covers);
    return all;
  }

  private void skip(long nanos) {
    cluster.live().skip(nanos).join();
    waiting.clusterAdvanced(nanos);
  }
}
