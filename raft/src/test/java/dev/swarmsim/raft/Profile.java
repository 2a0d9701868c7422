package dev.swarmsim.raft;

import dev.swarmsim.raft.quorum.QuorumRule;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The kinds and rates of faults in a simulated group. */
final class Profile {
  private final String name;
  final Map<Fault, Integer> weights = new EnumMap<>(Fault.class);
  int fewestVoters = 3;
  int maxVoters = 5;
  int rounds = 150;
  int worstLossPercent = 60;
  int repeatPercent = 10;

  /** Percentage of messages of which a copy arrives very late. */
  int stragglerPercent = 2;

  /** Kinds of messages of which half are held back for up to several election timeouts. */
  Set<Class<? extends Message>> heldBack = Set.of();

  /**
   * Whether clients read only after a write, and then from every member: see {@link SimClients}.
   */
  boolean readBack;

  int worstDelayTicks = 4;
  int writeTicks = 2;
  int clients = 3;
  int electionTicks = 4;
  Optional<Boolean> preVote = Optional.empty();
  Optional<Boolean> checkQuorum = Optional.empty();
  Optional<Boolean> guardRemovals = Optional.empty();
  boolean lease;

  /** How much faster the fastest clock runs than the slowest. */
  int clockSpreadPerMille;

  boolean tinyMessages;

  /** How much data an append waits for while another is in flight. */
  int gatherBytes;

  boolean longCommands;
  boolean takeOverChecked;
  QuorumRule quorumRule = QuorumRule.MAJORITY;

  private Profile(String name) {
    this.name = name;
    weights.put(Fault.QUIET, 40);
  }

  /** Everything but changes of the membership. */
  static Profile faults() {
    return new Profile("faults")
        .often(Fault.SPLIT, 4)
        .often(Fault.ISOLATE_LEADER, 3)
        .often(Fault.ONE_WAY, 2)
        .often(Fault.BRIDGE, 2)
        .often(Fault.LEADER_KEEPS_ONE, 1)
        .often(Fault.HEAL, 8)
        .often(Fault.CRASH, 3)
        .often(Fault.CRASH_LEADER, 2)
        .often(Fault.CRASH_IN_WRITE, 4)
        .often(Fault.POWER_LOSS, 1)
        .often(Fault.RESTART, 24)
        .often(Fault.WRITE_ERROR, 1)
        .often(Fault.SLOW_DISK, 1)
        .often(Fault.SNAPSHOT, 6)
        .often(Fault.TRANSFER, 3)
        .often(Fault.WEATHER, 3);
  }

  /** Members join and leave, singly and several in one change. */
  static Profile churn() {
    return faults()
        .named("churn")
        .often(Fault.CHANGE, 8)
        .often(Fault.JOINT_CHANGE, 4)
        .voters(1, 4)
        .checkQuorum(true);
  }

  /** Bursts of crashes between a write and its sync. */
  static Profile crashes() {
    return faults().named("crashes").often(Fault.CRASH_IN_WRITE, 15).often(Fault.RESTART, 40);
  }

  /** Diverging logs: leaders are often cut off with uncommitted entries. */
  static Profile divergence() {
    return faults()
        .named("divergence")
        .often(Fault.ISOLATE_LEADER, 14)
        .often(Fault.LEADER_KEEPS_ONE, 8)
        .often(Fault.HEAL, 20)
        .often(Fault.CRASH_LEADER, 5);
  }

  /** Frequent elections, one entry per append, and leaders cut off with one follower. */
  static Profile haste() {
    Profile profile =
        faults()
            .named("haste")
            .often(Fault.LEADER_KEEPS_ONE, 12)
            .often(Fault.ISOLATE_LEADER, 8)
            .often(Fault.CRASH_LEADER, 8)
            .often(Fault.BLINK_IN_WRITE, 15)
            .often(Fault.RESTART, 40)
            .often(Fault.HEAL, 12)
            .preVote(false)
            .checkQuorum(false);
    profile.electionTicks = 3;
    profile.worstDelayTicks = 2;
    profile.worstLossPercent = 30;
    profile.tinyMessages = true;
    return profile;
  }

  /**
   * Members that lose their power in the middle of a write and are back before the election ends.
   */
  static Profile blinks() {
    Profile profile =
        haste()
            .named("blinks")
            .voters(3, 3)
            .often(Fault.BLINK_IN_WRITE, 120)
            .often(Fault.QUIET, 20)
            .often(Fault.POWER_LOSS, 0);
    profile.writeTicks = 4;
    return profile;
  }

  /** Figure 8 of the paper: leaders are repeatedly cut off with entries that only they have. */
  static Profile figure8() {
    Profile profile =
        haste()
            .named("figure 8")
            .voters(3, 3)
            .often(Fault.ISOLATE_LEADER, 40)
            .often(Fault.HEAL, 40)
            .often(Fault.SNAPSHOT, 0)
            .often(Fault.BLINK_IN_WRITE, 0);
    profile.worstLossPercent = 70;
    return profile;
  }

  /** Changes of the membership by leaders who follow one another quickly. */
  static Profile hastyChurn() {
    Profile profile =
        haste()
            .named("hasty churn")
            .often(Fault.CHANGE, 30)
            .often(Fault.CRASH_LEADER, 4)
            .often(Fault.BLINK_IN_WRITE, 0)
            .checkQuorum(true);
    profile.guardRemovals = Optional.of(false);
    profile.tinyMessages = false;
    return profile;
  }

  /** Snapshots of entries that followers already have, or have in another version. */
  static Profile snapshots() {
    return divergence()
        .named("snapshots")
        .often(Fault.SNAPSHOT, 40)
        .often(Fault.UNREACHABLE, 25)
        .often(Fault.WEATHER, 6);
  }

  /** Snapshots for followers that are already further, but whose replies were lost. */
  static Profile lateSnapshots() {
    Profile profile =
        faults()
            .named("late snapshots")
            .voters(3, 3)
            .often(Fault.SNAPSHOT, 400)
            .often(Fault.UNREACHABLE, 300)
            .often(Fault.WEATHER, 6);
    profile.clients = 12;
    profile.worstDelayTicks = 12;
    profile.electionTicks = 20;
    return profile;
  }

  /** Appends that wait for a batch while logs are truncated. */
  static Profile gathering() {
    Profile profile = snapshots().named("gathering");
    profile.gatherBytes = 400;
    return profile;
  }

  /** Many clients that read while leaders are cut off. */
  static Profile readers() {
    Profile profile =
        faults()
            .named("readers")
            .voters(3, 5)
            .often(Fault.ISOLATE_LEADER, 25)
            .often(Fault.HEAL, 20)
            .often(Fault.QUIET, 80);
    profile.clients = 8;
    profile.worstDelayTicks = 1;
    profile.worstLossPercent = 10;
    return profile;
  }

  /** Changes of the membership in quick succession while leaders are cut off. */
  static Profile quickChurn() {
    return churn()
        .named("quick churn")
        .often(Fault.HEAL, 14)
        .often(Fault.CHANGE, 25)
        .often(Fault.ISOLATE_LEADER, 8)
        .often(Fault.LEADER_KEEPS_ONE, 6)
        .often(Fault.SPLIT, 8)
        .often(Fault.CRASH_LEADER, 4);
  }

  /** Many late and duplicated messages. */
  static Profile lateness() {
    Profile profile = faults().named("lateness");
    profile.repeatPercent = 30;
    profile.stragglerPercent = 15;
    return profile;
  }

  /** Few faults; what counts is whether the group serves afterwards. */
  static Profile recovery() {
    Profile profile = faults().named("recovery");
    profile.rounds = 40;
    return profile;
  }

  /** Reads that rest on a lease, on clocks of different rates within the stated drift. */
  static Profile lease() {
    Profile profile = readers().named("lease").checkQuorum(true);
    profile.lease = true;
    profile.electionTicks = 8;
    profile.clockSpreadPerMille = 600;
    return profile;
  }

  /** Reads whose confirmations arrive after a change of leader or a restart. */
  static Profile lateReads() {
    Profile profile =
        readBack("late reads")
            .checkQuorum(false)
            .often(Fault.ISOLATE_LEADER, 4)
            .often(Fault.TRANSFER, 20)
            .often(Fault.TRANSFER_UNNOTICED, 10)
            .often(Fault.BLINK_FOLLOWER, 4);
    profile.heldBack =
        Set.of(Message.Heartbeat.class, Message.HeartbeatReply.class, Message.ReadReply.class);
    return profile;
  }

  /** Reads from leaders whose transfers succeed late or without their knowledge. */
  static Profile transferReads() {
    Profile profile =
        readBack("transfer reads").often(Fault.TRANSFER, 8).often(Fault.TRANSFER_UNNOTICED, 8);
    profile.heldBack = Set.of(Message.TimeoutNow.class);
    return profile;
  }

  /** Reads from leaders that have sent no heartbeat since their last confirmed one. */
  static Profile stalledReads() {
    return readBack("stalled reads")
        .checkQuorum(false)
        .often(Fault.HEAL, 3)
        .often(Fault.STALL_LEADER, 3);
  }

  /** {@link #transferReads} with leases. */
  static Profile leaseTransfers() {
    return transferReads().named("lease transfers").leases();
  }

  /** Leases renewed by late replies while the leader is cut off. No transfer ends them. */
  static Profile lateLeases() {
    Profile profile =
        readBack("late leases")
            .leases()
            .often(Fault.QUIET, 120)
            .often(Fault.ISOLATE_LEADER, 12)
            .often(Fault.LEADER_KEEPS_ONE, 4)
            .often(Fault.BLINK_FOLLOWER, 4);
    profile.heldBack = Set.of(Message.HeartbeatReply.class);
    return profile;
  }

  /**
   * A fast, mostly healthy group: a stale read needs a new leader that commits before the old one
   * steps down.
   */
  private static Profile readBack(String name) {
    Profile profile = new Profile(name).voters(3, 4).often(Fault.HEAL, 10).often(Fault.WEATHER, 3);
    profile.readBack = true;
    profile.clients = 2;
    profile.electionTicks = 8;
    profile.writeTicks = 1;
    profile.worstDelayTicks = 1;
    profile.worstLossPercent = 5;
    return profile;
  }

  private Profile leases() {
    lease = true;
    return checkQuorum(true);
  }

  /** Clocks that differ so much that some members always start elections first. */
  static Profile oddClocks() {
    Profile profile = divergence().named("odd clocks").preVote(false).checkQuorum(false);
    profile.clockSpreadPerMille = 1500;
    return profile;
  }

  String name() {
    return name;
  }

  Profile often(Fault fault, int weight) {
    weights.put(fault, weight);
    return this;
  }

  Profile voters(int fewest, int max) {
    fewestVoters = fewest;
    maxVoters = max;
    return this;
  }

  Profile checkQuorum(boolean on) {
    checkQuorum = Optional.of(on);
    return this;
  }

  Profile preVote(boolean on) {
    preVote = Optional.of(on);
    return this;
  }

  Profile rounds(int number) {
    rounds = number;
    return this;
  }

  Profile longCommands() {
    longCommands = true;
    return this;
  }

  /** At the end the leader is asked to hand over to a slow follower. */
  Profile takesOver() {
    takeOverChecked = true;
    return this;
  }

  Profile late() {
    stragglerPercent = 15;
    worstDelayTicks = 4;
    return this;
  }

  Profile quorumRule(QuorumRule rule) {
    quorumRule = rule;
    return this;
  }

  Profile named(String other) {
    Profile copy = new Profile(other);
    copy.weights.putAll(weights);
    copy.fewestVoters = fewestVoters;
    copy.maxVoters = maxVoters;
    copy.rounds = rounds;
    copy.worstLossPercent = worstLossPercent;
    copy.repeatPercent = repeatPercent;
    copy.stragglerPercent = stragglerPercent;
    copy.worstDelayTicks = worstDelayTicks;
    copy.writeTicks = writeTicks;
    copy.clients = clients;
    copy.electionTicks = electionTicks;
    copy.preVote = preVote;
    copy.checkQuorum = checkQuorum;
    copy.guardRemovals = guardRemovals;
    copy.heldBack = heldBack;
    copy.readBack = readBack;
    copy.lease = lease;
    copy.clockSpreadPerMille = clockSpreadPerMille;
    copy.tinyMessages = tinyMessages;
    copy.gatherBytes = gatherBytes;
    copy.longCommands = longCommands;
    copy.takeOverChecked = takeOverChecked;
    copy.quorumRule = quorumRule;
    return copy;
  }
}
