package dev.swarmsim.testkit.raft;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.client.RaftClient;
import dev.swarmsim.raft.host.RaftServer;
import dev.swarmsim.raft.host.RaftStatus;
import dev.swarmsim.raft.host.StateMachine;
import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.InfrastructureListener;
import dev.swarmsim.simulator.machine.InfrastructurePlan;
import dev.swarmsim.simulator.machine.fault.FaultRunner;
import dev.swarmsim.simulator.machine.fault.Injectors;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ActionTargets;
import dev.swarmsim.simulator.scenario.ClockModel;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.NodeGroup;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.targets.TargetResolver;
import dev.swarmsim.simulator.scenario.targets.UnresolvedTargetException;
import dev.swarmsim.testkit.raft.AppliedCommands.Applied;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A simulated group that a test drives step by step. Its members are m1, m2, and so on. Virtual
 * time passes only in the methods that say so, and they throw a {@link GroupFailure} if a check
 * fails meanwhile. End with {@link #verify}. Not thread-safe.
 *
 * @param <M> the state machine
 */
public final class RunningGroup<M extends StateMachine> implements AutoCloseable {
  /** Time for anything that must happen in a healthy group, in election timeouts. */
  private static final int PATIENCE_TIMEOUTS = 200;

  private static final int LOG_LINES = 12;
  private static final long MAX_RETRY_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private final GroupSetup<M> setup;
  private final long seed;
  private final Infrastructure infrastructure;
  private final AppliedCommands applied = new AppliedCommands(this::found);
  private final CallHistory history;
  private final GroupSoftware<M> software;
  private final Injectors injectors;
  private final FaultRunner faultRunner;
  private final GroupOperator operator;
  private final DiskLoss diskLoss;
  private final SessionLog sessionLog = new SessionLog();
  private final Map<Integer, RaftClient> clients = new HashMap<>();
  private final List<String> log = new ArrayList<>();
  private Optional<GroupFinding> finding = Optional.empty();
  private long originNanos;
  private int faults;
  private int plannedCalls;
  private int lateRetries;
  private boolean changedState;
  private boolean verified;

  RunningGroup(GroupSetup<M> setup, long seed) {
    this.setup = setup;
    this.seed = seed;
    NetworkModel network = NetworkModel.standard();
    var machines =
        ClusterLayout.of(NodeGroup.of(setup.machines()), NodeGroup.of(0), NodeGroup.of(1));
    infrastructure =
        new Infrastructure(
            new InfrastructurePlan(
                seed,
                machines.nodes(),
                network.delay(),
                NetworkModel.Wire.NETTY,
                setup.disk().sync(),
                ClockModel.EXACT,
                Optional.empty()));
    history = new CallHistory(infrastructure::nowNanos);
    software = new GroupSoftware<>(infrastructure, setup, applied, sessionLog, this::found);
    injectors = new Injectors(infrastructure);
    faultRunner = new FaultRunner(injectors);
    operator = new GroupOperator(infrastructure, software, injectors);
    diskLoss =
        new DiskLoss(infrastructure, software, injectors.power(), operator, setup.operations());
    infrastructure.install(software);
    infrastructure.listen(
        new InfrastructureListener() {
          @Override
          public void logged(long timeNanos, String text, boolean missed) {
            log.add(
                "at %s %s"
                    .formatted(
                        Durations.format(
                            Duration.ofNanos(timeNanos - originNanos)
                                .truncatedTo(ChronoUnit.MILLIS)
                                .toNanos()),
                        text));
          }
        });
  }

  /** Submits a command through a client with retries. It completes as virtual time passes. */
  public CompletableFuture<ByteString> submit(ByteString command) {
    return call(0, false, command);
  }

  /** Sends a query to the function given to {@link SimulatedGroup#queries}. */
  public CompletableFuture<ByteString> query(ByteString query) {
    return call(0, true, query);
  }

  /**
   * Starts a fault that ends after a virtual duration.
   *
   * @throws IllegalArgumentException if a group cannot have this fault, or its target does not
   *     exist now, as the leader during an election
   */
  public void inject(Action fault, Duration length) {
    try {
      start(GroupFaults.require(fault), length.toNanos(), Long.toString(faults));
    } catch (UnresolvedTargetException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /** Lets virtual time pass. */
  public void runFor(Duration duration) {
    reporting(() -> runUntil(infrastructure.nowNanos() + duration.toNanos()));
  }

  /**
   * Lets virtual time pass until a future of this group completes, and returns its result.
   *
   * @throws java.util.concurrent.CompletionException if it fails
   */
  public <T> T await(CompletableFuture<T> result) {
    reporting(() -> require(result::isDone, "the awaited future has not completed"));
    return result.join();
  }

  /** Returns the virtual time since the first election. */
  public Duration now() {
    return Duration.ofNanos(infrastructure.nowNanos() - originNanos);
  }

  /**
   * Returns what the faults did and what the members logged since the first election, with times.
   */
  public List<String> log() {
    return List.copyOf(log);
  }

  /** Returns the running member that leads in the highest term. */
  public Optional<String> leader() {
    return software.leader();
  }

  /** Returns the state machine of a member; empty while the member is down. */
  public Optional<M> machine(String member) {
    return software.member(member).current();
  }

  /**
   * Returns the server of a member, for its status, a transfer of leadership or a change of
   * membership; empty while it is down. Its blocking {@code close} must not be called.
   */
  public Optional<RaftServer> server(String member) {
    return software.server(member);
  }

  /**
   * Ends all faults, waits for the calls, cuts the power of all members, and runs all checks once
   * they have recovered. Nothing can follow it.
   *
   * @throws GroupFailure if a check fails
   */
  public GroupReport verify() {
    reporting(this::finish);
    return report();
  }

  /** Closes the state machines that are {@link AutoCloseable}. It checks nothing. */
  @Override
  public void close() {
    software.nodes().forEach(name -> software.member(name).ended(true));
  }

  // ---- For SimulatedGroup

  /** Starts the members, and lets time pass until one leads. */
  void boot() {
    boot(List.of());
  }

  private void boot(List<GroupPlan.PlannedOperation> operations) {
    infrastructure.boot();
    operations.stream().filter(GroupPlan.PlannedOperation::duringFounding).forEach(this::operate);
    require(() -> leader().isPresent(), "no leader is elected");
    originNanos = infrastructure.nowNanos();
    log.clear();
    setup
        .absence()
        .ifPresent(length ->
            infrastructure.queue().at(originNanos + length.toNanos(), software::startAbsent));
  }

  /** Boots, plays a plan and runs all checks. */
  Optional<GroupFinding> play(GroupPlan plan) {
    return diagnosed(() -> {
      boot(plan.operations());
      plannedCalls = plan.calls().size();
      plan.calls().stream()
          .collect(
              Collectors.groupingBy(
                  GroupPlan.PlannedCall::client, TreeMap::new, Collectors.toList()))
          .values()
          .forEach(calls -> callInTurn(calls.iterator()));
      plan.faults()
          .forEach(
              one -> infrastructure.queue().at(originNanos + one.atNanos(), () -> attempt(one)));
      plan.operations().stream()
          .filter(one -> !one.duringFounding())
          .forEach(
              one -> infrastructure.queue().at(originNanos + one.atNanos(), () -> operate(one)));
      runUntil(originNanos + plan.endNanos());
      finish();
    });
  }

  GroupReport report() {
    long restores =
        software.everInstalled().stream().mapToLong(name -> software.member(name).restores()).sum();
    return new GroupReport(1, history.answered(), faults, restores, infrastructure.trace().hash());
  }

  boolean changedState() {
    return changedState;
  }

  /** Returns the lines that help to understand a failure. */
  String context() {
    return (setup.drawn() ? setup.settings().describe() : "") + logTail();
  }

  /**
   * Returns the last lines of the log, if the run had faults or operations that they can explain.
   */
  private String logTail() {
    return faults == 0 && setup.operations().isEmpty() && setup.absence().isEmpty()
        ? ""
        : log.stream()
            .skip(Math.max(0, log.size() - LOG_LINES))
            .collect(Collectors.joining("\n  ", "The log of the run ends with:\n  ", "\n"));
  }

  void reporting(Runnable steps) {
    if (verified) {
      throw new IllegalStateException("this group has been verified; start another");
    }
    diagnosed(steps)
        .ifPresent(found -> {
          throw new GroupFailure(found, seed, context() + "The seed is " + seed + ".");
        });
  }

  // ---- Calls and faults

  private void callInTurn(Iterator<GroupPlan.PlannedCall> calls) {
    if (calls.hasNext()) {
      GroupPlan.PlannedCall next = calls.next();
      // Strictly after the previous result, or the two calls would count as concurrent.
      infrastructure
          .queue()
          .at(
              Math.max(originNanos + next.atNanos(), infrastructure.nowNanos() + 1),
              () -> {
                var _ =
                    call(next.client(), next.query(), next.body())
                        .whenComplete((_, _) -> {
                          plannedCalls--;
                          callInTurn(calls);
                        });
              });
    }
  }

  /** Queries have their own connection, which stays with a follower and so tests its reads. */
  private CompletableFuture<ByteString> call(int client, boolean query, ByteString body) {
    RaftClient caller = clients.computeIfAbsent(2 * client + (query ? 1 : 0), software::newClient);
    if (query) {
      return history.record(client, true, body, caller.query(body));
    }
    return history.record(
        client,
        false,
        body,
        setup.sessions() ? caller.submit(body) : caller.submitWithoutSession(body));
  }

  private void operate(GroupPlan.PlannedOperation planned) {
    RandomGenerator random =
        infrastructure.streams().stream("operation", Long.toString(planned.atNanos()));
    switch (planned.kind()) {
      case CHANGE_MEMBERS -> operator.changeMembers(random);
      case TRANSFER_LEADERSHIP -> operator.transferLeadership(random);
      case REPLACE_MEMBER -> operator.replaceMember(random);
      case CLOSE_CLIENTS -> closeClient(random);
      case EMPTY_DISK -> diskLoss.begin(random, planned.duringFounding());
      case SLOW_SNAPSHOTS -> throw new IllegalStateException("snapshots are slow for a whole run");
    }
  }

  /** Closes a client, and later repeats recent commands, as a network that delayed them would. */
  private void closeClient(RandomGenerator random) {
    List<Integer> open = clients.keySet().stream().sorted().toList();
    if (open.isEmpty()) {
      return;
    }
    int closed = open.get(random.nextInt(open.size()));
    infrastructure.log("client %d closes".formatted(closed / 2 + 1));
    clients.remove(closed).close();
    List<ByteString> late = sessionLog.latestCommands();
    lateRetries++;
    infrastructure
        .queue()
        .at(
            infrastructure.nowNanos() + random.nextLong(MAX_RETRY_DELAY_NANOS),
            () -> {
              lateRetries--;
              for (ByteString command : late) {
                var _ = leader().flatMap(software::server).map(server -> server.propose(command));
              }
            });
  }

  private void attempt(GroupPlan.PlannedFault planned) {
    try {
      // Its random stream is named by its time, which removing another fault does not change.
      start(planned.fault(), planned.lengthNanos(), Long.toString(planned.atNanos()));
    } catch (UnresolvedTargetException e) {
      infrastructure.log("skipped %s: %s".formatted(planned.fault(), e.getMessage()));
    }
  }

  private void start(Fault fault, long lengthNanos, String stream) {
    RandomGenerator random = infrastructure.streams().stream("targets", stream);
    var resolved =
        (Fault)
            ActionTargets.mapped(
                fault,
                target ->
                    new Target.Several(
                        TargetResolver.resolve(target, software, random).stream()
                            .<Target>map(Target.Node::new)
                            .toList()));
    faults++;
    var _ =
        faultRunner.run(
            resolved,
            "fault " + faults,
            fault.endsByItself() ? Optional.of(lengthNanos) : Optional.empty());
  }

  // ---- Checks

  private void finish() {
    verified = true;
    injectors.active().freeze();
    injectors.revive(infrastructure.names());
    software.startAbsent();
    // Each call may use its whole timeout, so patience is needed only for the next result.
    while (plannedCalls > 0 || !history.isQuiet()) {
      int before = plannedCalls;
      require(
          () -> plannedCalls < before || (plannedCalls == 0 && history.isQuiet()),
          "a call has not ended");
    }
    require(
        () -> operator.isIdle() && diskLoss.isIdle() && lateRetries == 0,
        "a change of membership has not ended");
    List<String> lastLines = List.copyOf(log);
    var _ = injectors.power().crash(software.nodes(), NodeFault.Losing.UNSYNCED);
    var _ = injectors.restart(software.nodes());
    require(this::isSettled, "the members have not recovered from a power cut");
    List<Applied> commands = applied.inOrder();
    ReplayChecks<M> replay = replayed(commands);
    replay.checkMembers();
    if (setup.operations().contains(GroupOperation.CLOSE_CLIENTS)) {
      remainingMembers().forEach(name -> software.member(name).checkSessions());
    }
    checkFinalStates(replay.stateAfter(commands.size()));
    log.clear();
    log.addAll(lastLines);
    history.checkAcknowledged(commands);
    changedState = !replay.changes().isEmpty();
    history.checkAppliedOnce(replay.changes());
    setup.model().ifPresent(history::checkLinearizable);
  }

  /** Returns whether there is a leader, and all its members have applied its whole log. */
  private boolean isSettled() {
    Optional<RaftStatus> leader = leader().map(software::status);
    return leader.isPresent()
        && remainingMembers()
            .allMatch(name ->
                software.up(name)
                    && software.status(name).appliedIndex() == leader.get().lastIndex());
  }

  /** Returns the members that a test has not removed. */
  private Stream<String> remainingMembers() {
    Configuration members = software.status(leader().orElseThrow()).configuration();
    return members.members().stream().map(GroupSoftware::machine);
  }

  private void checkFinalStates(Object expected) {
    for (String name : remainingMembers().toList()) {
      Object state = setup.state().apply(machine(name).orElseThrow());
      if (!Objects.equals(state, expected)) {
        throw new GroupFinding(
            GroupFinding.ACKNOWLEDGED_SURVIVES,
            "after a power cut of all members, the state of %s is %s"
                .formatted(name, GroupFinding.showBoth(state, expected)));
      }
    }
  }

  private ReplayChecks<M> replayed(List<Applied> commands) {
    try {
      var replay = new ReplayChecks<>(setup, commands);
      replay.checkResultsStay();
      try {
        replay.checkDeterministic();
        replay.checkSnapshots();
      } catch (GroupFinding found) {
        throw replay.withSharedObjects(found);
      }
      return replay;
    } catch (GroupFinding found) {
      throw found;
    } catch (RuntimeException e) {
      throw new GroupFinding(
          GroupFinding.NO_EXCEPTION,
          "a single state machine that repeated the run's commands and snapshots threw " + e,
          e);
    }
  }

  /** Runs steps, and returns their finding or, if members differ, the cause that a replay finds. */
  private Optional<GroupFinding> diagnosed(Runnable steps) {
    try {
      steps.run();
      return Optional.empty();
    } catch (GroupFinding found) {
      try {
        if (found.check().equals(GroupFinding.REPLICAS_AGREE)) {
          var _ = replayed(applied.inOrder());
          return Optional.of(applied.withCauses(found));
        }
        return Optional.of(found);
      } catch (GroupFinding cause) {
        return Optional.of(cause);
      }
    }
  }

  private void found(GroupFinding found) {
    finding = finding.or(() -> Optional.of(found));
  }

  // ---- Time

  private void runUntil(long nanos) {
    while (infrastructure.queue().nextNanos() <= nanos) {
      step();
    }
    infrastructure.queue().advanceTo(nanos);
  }

  private void require(BooleanSupplier condition, String otherwise) {
    long patienceNanos =
        Math.max(
            TimeUnit.MINUTES.toNanos(1),
            PATIENCE_TIMEOUTS * setup.raft().tickNanos() * setup.raft().electionTicks());
    long endNanos = infrastructure.nowNanos() + patienceNanos;
    throwFinding();
    while (!condition.getAsBoolean()) {
      if (infrastructure.queue().nextNanos() > endNanos) {
        throw new GroupFinding(
            GroupFinding.RECOVERS, otherwise + " after " + Durations.format(patienceNanos));
      }
      step();
    }
  }

  private void step() {
    infrastructure.queue().step();
    software.nodes().forEach(name -> software.member(name).checkHeap());
    throwFinding();
  }

  private void throwFinding() {
    infrastructure.throwFailure();
    if (finding.isPresent()) {
      throw finding.get();
    }
  }
}
