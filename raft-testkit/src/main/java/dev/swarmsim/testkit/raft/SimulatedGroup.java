package dev.swarmsim.testkit.raft;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.history.Model;
import dev.swarmsim.raft.host.StateMachine;
import dev.swarmsim.raft.host.StreamingStateMachine;
import dev.swarmsim.simulator.base.time.RandomStreams;
import dev.swarmsim.simulator.scenario.DiskModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Tests a state machine in a Raft group under faults. The library's own server, log, transport and
 * client run on simulated machines and virtual time, so a seed repeats a run exactly.
 *
 * <pre>{@code
 * SimulatedGroup.of(5, Tickets::new)
 *     .commands(random -> ByteString.copyFromUtf8("user" + random.nextInt(100)))
 *     .check();
 * }</pre>
 *
 * <p>Every run checks that the state machine is deterministic, that snapshots lose nothing, that
 * members agree, that acknowledged commands survive, that none takes effect twice, and Raft's own
 * rules. A {@link #model} adds linearizability. The setters change and return this object.
 *
 * @param <M> the state machine; if it is {@link AutoCloseable}, it is closed when its member ends
 */
public final class SimulatedGroup<M extends StateMachine> {
  private static final int MAX_SIZE = 15;
  private static final Duration LONGER_THAN_A_RUN = Duration.ofDays(3650);

  private final int size;
  private final Supplier<Supplier<M>> disks;
  private Function<? super M, ?> state = StateMachine::snapshot;
  private Function<RandomGenerator, ByteString> commands =
      random -> ByteString.copyFromUtf8(Integer.toString(random.nextInt(1000)));
  private Optional<List<ByteString>> givenCommands = Optional.empty();
  private Optional<List<GroupPlan.PlannedFault>> givenFaults = Optional.empty();
  private Optional<Function<RandomGenerator, ByteString>> queries = Optional.empty();
  private BiFunction<? super M, ByteString, ByteString> answers =
      (_, _) -> {
        throw new IllegalStateException("nothing answers queries; call SimulatedGroup.queries");
      };
  private Optional<Model<?, ByteString, ByteString>> model = Optional.empty();
  private boolean sessions = true;
  private Optional<RaftConfig> raft = Optional.empty();
  private OptionalInt snapshotEveryEntries = OptionalInt.empty();
  private boolean randomSettings;
  private Optional<Duration> absence = Optional.empty();
  private DiskModel disk = DiskModel.standard();
  private Set<GroupOperation> operations = Set.of();
  private int clients = 3;
  private int calls = 100;
  private long firstSeed = 1;
  private int runs = 50;

  private SimulatedGroup(int size, Supplier<Supplier<M>> disks) {
    if (size < 1 || size > MAX_SIZE) {
      throw new IllegalArgumentException(
          "a simulated group has 1 to %d members, not %d".formatted(MAX_SIZE, size));
    }
    this.size = size;
    this.disks = disks;
  }

  /**
   * Describes a group.
   *
   * @param size number of members, 1 to 15
   * @param machines returns a new, empty state machine for each start of a member and for each
   *     check. The group adds the client sessions
   */
  public static <M extends StateMachine> SimulatedGroup<M> of(int size, Supplier<M> machines) {
    return new SimulatedGroup<>(size, () -> machines);
  }

  /**
   * Describes a group of state machines that keep their state on their own disk. That storage is
   * not simulated: it loses nothing in a crash, and no fault interrupts a method of the state
   * machine.
   *
   * @param storage returns new, empty storage, such as a directory, for each member and each check
   * @param open opens a state machine on a member's storage, at each start
   */
  public static <S, M extends StreamingStateMachine> SimulatedGroup<M> ofStored(
      int size, Supplier<S> storage, Function<? super S, M> open) {
    return new SimulatedGroup<>(
        size,
        () -> {
          S own = storage.get();
          return () -> open.apply(own);
        });
  }

  /** Runs only this seed. */
  public SimulatedGroup<M> seed(long seed) {
    firstSeed = seed;
    runs = 1;
    return this;
  }

  /** Runs the seeds from 1 to this number; 50 by default. */
  public SimulatedGroup<M> seeds(int count) {
    runs = positive(count, "seeds");
    firstSeed = 1;
    return this;
  }

  /**
   * Draws each command from the run's random stream. The default is a number below 1000 as text.
   */
  public SimulatedGroup<M> commands(Function<RandomGenerator, ByteString> generator) {
    commands = Objects.requireNonNull(generator, "generator");
    givenCommands = Optional.empty();
    return this;
  }

  /**
   * Submits these commands, which the clients share, at random times. The caller, such as jqwik,
   * then does the shrinking.
   */
  public SimulatedGroup<M> commands(List<ByteString> given) {
    givenCommands = Optional.of(List.copyOf(given));
    return this;
  }

  /**
   * Adds half as many linearizable reads as there are commands. Only a {@link #model} checks their
   * results.
   *
   * @param generator draws a query
   * @param answer answers it from a member's state machine
   */
  public SimulatedGroup<M> queries(
      Function<RandomGenerator, ByteString> generator,
      BiFunction<? super M, ByteString, ByteString> answer) {
    queries = Optional.of(generator);
    answers = Objects.requireNonNull(answer, "answer");
    return this;
  }

  /**
   * Injects these faults, one after the other, in place of random ones. One without a target at its
   * time is skipped. The caller, such as jqwik, then does the shrinking.
   *
   * @throws IllegalArgumentException if a group cannot have one of them
   */
  public SimulatedGroup<M> faults(List<? extends TimedFault> given) {
    givenFaults = Optional.of(GroupPlan.inSequence(given));
    return this;
  }

  /**
   * Adds operations at random times, such as changes of membership; none by default. Pass {@code
   * GroupOperation.values()} for all. The calls and faults of a seed stay the same. A group from
   * {@link #start} gets only their limits and checks.
   */
  public SimulatedGroup<M> operations(GroupOperation... kinds) {
    operations = Set.copyOf(List.of(kinds));
    return this;
  }

  /** Checks that the results are linearizable. The model receives both commands and queries. */
  public SimulatedGroup<M> model(Model<?, ByteString, ByteString> sequential) {
    model = Optional.of(sequential);
    return this;
  }

  /**
   * Sets what is compared, with {@code equals}, between state machines. It must be immutable or a
   * copy. The default is the snapshot, which does not suit if equal states can have different
   * bytes, as from a hash map.
   */
  public SimulatedGroup<M> stateOf(Function<? super M, ?> comparable) {
    state = Objects.requireNonNull(comparable, "comparable");
    return this;
  }

  /** Makes the clients retry without a session, as {@code RaftClient.submitWithoutSession} does. */
  public SimulatedGroup<M> withoutSessions() {
    sessions = false;
    return this;
  }

  /** Sets the number of clients, each with one call at a time; 3 by default. */
  public SimulatedGroup<M> clients(int count) {
    clients = positive(count, "clients");
    return this;
  }

  /** Sets the number of random commands in a run; 100 by default. */
  public SimulatedGroup<M> commandsPerRun(int count) {
    calls = positive(count, "commandsPerRun");
    return this;
  }

  /**
   * Sets the protocol parameters. The default is {@link RaftConfig#local()} with 5 entries for slow
   * followers and chunks of 1 KiB, so that snapshots are sent often and in parts. Random faults
   * last up to 1.6 s, which suits its election timeout.
   */
  public SimulatedGroup<M> raft(RaftConfig config) {
    raft = Optional.of(Objects.requireNonNull(config, "config"));
    return this;
  }

  /** Sets the number of entries between snapshots; 10 by default. */
  public SimulatedGroup<M> snapshotEveryEntries(int entries) {
    snapshotEveryEntries = OptionalInt.of(positive(entries, "snapshotEveryEntries"));
    return this;
  }

  /**
   * Draws the library's settings for each seed: each is its default or a value so small that a run
   * reaches it. What {@link #raft}, {@link #snapshotEveryEntries} and {@link #operations} set is
   * not drawn. The calls and faults of a seed stay the same.
   */
  public SimulatedGroup<M> randomSettings() {
    randomSettings = true;
    return this;
  }

  /**
   * Leaves the last member absent from the start. It starts only for the final checks, and must
   * catch up then.
   *
   * @throws IllegalStateException if the group has fewer than three members
   */
  public SimulatedGroup<M> absentMember() {
    return absentMember(LONGER_THAN_A_RUN);
  }

  /**
   * Like {@link #absentMember()}, but the member starts this long after the first election, or for
   * the final checks if those come first. Random calls are spread over four seconds.
   */
  public SimulatedGroup<M> absentMember(Duration length) {
    if (size < 3) {
      throw new IllegalStateException(
          "a group of %d has no quorum with an absent member; use at least 3".formatted(size));
    }
    if (length.isNegative()) {
      throw new IllegalArgumentException(
          "a member cannot be absent for a negative time: " + length);
    }
    absence = Optional.of(length.compareTo(LONGER_THAN_A_RUN) < 0 ? length : LONGER_THAN_A_RUN);
    return this;
  }

  /** Sets how long the members' disks take to sync; 1 ms plus a mean of 1 ms by default. */
  public SimulatedGroup<M> disk(DiskModel disks) {
    disk = Objects.requireNonNull(disks, "disks");
    return this;
  }

  /**
   * Plays calls and faults for each seed, and runs all checks.
   *
   * @throws GroupFailure for the first seed that fails, with the fewest calls and faults found
   * @throws IllegalStateException if no random command changed the state, so that nothing was
   *     tested
   */
  public GroupReport check() {
    var total = new GroupReport(0, 0, 0, 0, "");
    boolean changedState = givenCommands.isPresent();
    for (int run = 0; run < runs; run++) {
      long seed = firstSeed + run;
      GroupPlan plan = plan(seed);
      try (var group = new RunningGroup<>(setup(seed), seed)) {
        Optional<GroupFinding> finding = group.play(plan);
        if (finding.isPresent()) {
          throw shrunk(seed, plan, new Failed(plan, finding.get(), group.context()));
        }
        total = total.plus(group.report());
        changedState |= group.changedState();
      }
    }
    if (!changedState) {
      throw new IllegalStateException(
          "no command changed the state, so nothing was tested; pass valid ones to"
              + " SimulatedGroup.commands");
    }
    return total;
  }

  /**
   * Starts the members with the first seed, for a test that makes its own calls and faults, and
   * returns when one leads.
   *
   * @throws IllegalStateException if a list of commands or faults was given, which only {@link
   *     #check} plays
   */
  public RunningGroup<M> start() {
    if (givenCommands.isPresent() || givenFaults.isPresent()) {
      throw new IllegalStateException(
          "start() plays no list of commands or faults; call check(), or submit and inject them");
    }
    var group = new RunningGroup<>(setup(firstSeed), firstSeed);
    group.reporting(group::boot);
    return group;
  }

  GroupSetup<M> setup(long seed) {
    GroupSettings settings =
        randomSettings ? GroupSettings.random(new RandomStreams(seed)) : GroupSettings.FIXED;
    return new GroupSetup<>(
        size,
        disks,
        state,
        answers,
        model,
        sessions,
        settings.with(raft, snapshotEveryEntries, operations),
        randomSettings,
        absence,
        disk,
        operations);
  }

  GroupPlan plan(long seed) {
    var streams = new RandomStreams(seed);
    List<GroupPlan.PlannedFault> faults =
        givenFaults.orElseGet(() -> GroupPlan.randomFaults(streams.stream("plan", "faults")));
    RandomGenerator bodies = streams.stream("plan", "bodies");
    RandomGenerator timing = streams.stream("plan", "times");
    List<ByteString> written =
        givenCommands.orElseGet(
            () -> Stream.generate(() -> commands.apply(bodies)).limit(calls).toList());
    var planned = new ArrayList<GroupPlan.PlannedCall>();
    long[] times = GroupPlan.callTimes(written.size(), faults, timing);
    for (int i = 0; i < times.length; i++) {
      planned.add(
          new GroupPlan.PlannedCall(
              times[i],
              timing.nextInt(clients),
              false,
              Objects.requireNonNull(written.get(i), "a command is null")));
    }
    if (queries.isPresent()) {
      for (long atNanos : GroupPlan.callTimes(Math.ceilDiv(written.size(), 2), faults, timing)) {
        planned.add(
            new GroupPlan.PlannedCall(
                atNanos,
                timing.nextInt(clients),
                true,
                Objects.requireNonNull(queries.get().apply(bodies), "a query is null")));
      }
    }
    planned.sort(Comparator.comparingLong(GroupPlan.PlannedCall::atNanos));
    return new GroupPlan(planned, faults, GroupPlan.randomOperations(operations, streams));
  }

  private record Failed(GroupPlan plan, GroupFinding finding, String log) {}

  private GroupFailure shrunk(long seed, GroupPlan plan, Failed first) {
    var failures = new ArrayList<>(List.of(first));
    if (givenCommands.isEmpty() && givenFaults.isEmpty()) {
      PlanShrinker.shrink(
          plan,
          smaller -> {
            try (var group = new RunningGroup<>(setup(seed), seed)) {
              Optional<GroupFinding> same =
                  group
                      .play(smaller)
                      .filter(found -> found.check().equals(first.finding().check()));
              same.ifPresent(found -> failures.add(new Failed(smaller, found, group.context())));
              return same.isPresent();
            }
          });
    }
    Failed last = failures.getLast();
    String size =
        failures.size() == 1
            ? "The run has " + plan.size()
            : "Shrunk from %s to %s".formatted(plan.size(), last.plan().size());
    return new GroupFailure(
        last.finding(),
        seed,
        "%s:\n%s%sRepeat it with .seed(%dL)."
            .formatted(size, last.plan().timeline(), last.log(), seed));
  }

  private static int positive(int value, String name) {
    if (value < 1) {
      throw new IllegalArgumentException("%s must be at least 1, not %d".formatted(name, value));
    }
    return value;
  }
}
