package dev.swarmsim.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * A group under random faults, all drawn from one seed: a network, disks that lose what was not
 * synced, clocks, clients, and checks after every step. A {@link Profile} selects the faults, and
 * {@link RuleOverrides} may plant a bug.
 */
final class SimGroup {
  private final EventSchedule agenda = new EventSchedule();
  private final SortedMap<MemberId, SimMember> members = new TreeMap<>();
  private final Invariants invariants = new Invariants();
  private final SimChecks checks = new SimChecks(this);
  private final CommittedHistory committedHistory = new CommittedHistory();
  private final SplittableRandom random;
  private final SplittableRandom memberSeeds;
  private final Profile profile;
  private final RuleOverrides plant;
  private final RaftConfig config;
  private final SimNetwork network;
  private final SimClients clients;
  private long requests;
  private int falls;
  private int nextId = 1;

  SimGroup(long seed, Profile profile, RuleOverrides plant) {
    SplittableRandom source = new SplittableRandom(seed);
    this.random = source.split();
    this.memberSeeds = source.split();
    this.profile = profile;
    this.plant = plant;
    this.config = drawConfig(source.split());
    this.network = new SimNetwork(this, profile, source.split());
    int voters =
        profile.fewestVoters + random.nextInt(profile.maxVoters - profile.fewestVoters + 1);
    DurableState initialState = DurableState.founding(Harness.configuration(voters));
    for (int i = 0; i < voters; i++) {
      var _ = add(initialState);
    }
    this.clients = new SimClients(this, source.split());
  }

  private RaftConfig drawConfig(SplittableRandom rng) {
    return RaftConfig.docker()
        .but()
        .tickNanos(Harness.TICK)
        .electionTicks(profile.electionTicks)
        .preVote(profile.preVote.orElse(rng.nextBoolean()))
        .checkQuorum(profile.checkQuorum.orElse(rng.nextBoolean()))
        .maxMessageBytes(profile.tinyMessages ? 1 : 1 + rng.nextInt(200))
        .maxInflight(1 + rng.nextInt(4))
        .gatherBytes(profile.gatherBytes)
        .maxUncommittedBytes(1 << 10)
        .entriesForSlowFollowers(rng.nextInt(4))
        .snapshotChunkBytes(1 + rng.nextInt(40))
        .guardRemovals(profile.guardRemovals.orElse(rng.nextBoolean()))
        .reads(profile.lease ? RaftConfig.Reads.LEASE : RaftConfig.Reads.QUORUM)
        .clockDriftPerMille(Math.min(999, profile.clockSpreadPerMille))
        .quorumRule(profile.quorumRule)
        .build();
  }

  EventSchedule agenda() {
    return agenda;
  }

  Profile profile() {
    return profile;
  }

  RaftConfig config() {
    return config;
  }

  /** Returns whether each step of a member is checked. */
  boolean watched() {
    return plant.watched();
  }

  SimNetwork network() {
    return network;
  }

  Invariants invariants() {
    return invariants;
  }

  SimChecks checks() {
    return checks;
  }

  CommittedHistory committedHistory() {
    return committedHistory;
  }

  SimClients clients() {
    return clients;
  }

  SplittableRandom random() {
    return random;
  }

  long nextRequest() {
    return ++requests;
  }

  /** All members that ever were, by id. */
  List<SimMember> members() {
    return List.copyOf(members.values());
  }

  Optional<SimMember> member(MemberId id) {
    return Optional.ofNullable(members.get(id));
  }

  SimMember any() {
    List<SimMember> all = members();
    return all.get(random.nextInt(all.size()));
  }

  List<SimMember> leaders() {
    return members.values().stream().filter(SimMember::leads).toList();
  }

  SimMember leaderOrAny() {
    List<SimMember> leaders = leaders();
    return leaders.isEmpty() ? any() : leaders.get(random.nextInt(leaders.size()));
  }

  /** Adds a member with that stored state. */
  SimMember add(DurableState found) {
    MemberId id = new MemberId(nextId++);
    SimMember member =
        new SimMember(
            this, id, found, plant.hostRules().get(), plant.safetyRules(), memberSeeds.split());
    members.put(id, member);
    return member;
  }

  void after(long delayNanos, Runnable happening) {
    agenda.after(delayNanos, happening);
  }

  void deliver(MemberId from, MemberId to, Message message) {
    SimMember receiver = members.get(to);
    if (receiver != null && receiver.up()) {
      receiver.receive(from, message);
    }
  }

  /**
   * A member fell over its own state. With a planted bug that is no check's merit: it goes down
   * like after a crash. Without one it is what was looked for.
   */
  void fallen(SimMember member, RuntimeException how) {
    if (!plant.planted()) {
      throw how;
    }
    falls++;
    member.crash();
  }

  /** How often that happened. */
  int falls() {
    return falls;
  }

  /** Rounds of faults, about a tick each. */
  void rage() {
    Faults faults = new Faults(this);
    for (int round = 0; round < profile.rounds; round++) {
      faults.strike();
      agenda.pass(random.nextLong(2 * Harness.TICK));
      compareLogs();
    }
  }

  /** Runs the faults, then checks that the group recovers, then checks the clients' results. */
  void run() {
    rage();
    new RecoveryChecks(this).run();
    compareLogs();
    committedHistory.check(clients.history());
  }

  void compareLogs() {
    List<SimMember> all = new ArrayList<>(members.values());
    for (int i = 0; i < all.size(); i++) {
      Invariants.checkMembership(all.get(i).node());
      for (int j = i + 1; j < all.size(); j++) {
        Invariants.checkMatching(all.get(i).node(), all.get(j).node());
      }
    }
  }
}
