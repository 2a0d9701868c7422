package dev.swarmsim.raft;

import dev.swarmsim.raft.watch.StepWatch;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;

/** One simulated member, which performs its effects with its own disk and clock. */
final class SimMember {
  private final SimGroup group;
  private final MemberId id;
  private final HostRules hostRules;
  private final SafetyRules safetyRules;
  private final SplittableRandom random;
  private final SimDisk disk;
  private final long ratePerMille;
  private final SimRequests requests;
  private final List<Effect.Send> waiting = new ArrayList<>();
  private KvMachine machine;
  private List<Entry> unfinishedBatch = List.of();
  private RaftNode node;
  private StepWatch watch;
  private int incarnation;
  private boolean up;
  private long wakeAtNanos = Long.MAX_VALUE;
  private long slowUntilNanos;
  private long stalledUntilNanos;

  SimMember(
      SimGroup group,
      MemberId id,
      DurableState found,
      HostRules hostRules,
      Function<SimMember, SafetyRules> safetyRules,
      SplittableRandom random) {
    this.group = group;
    this.id = id;
    this.hostRules = hostRules;
    this.safetyRules = safetyRules.apply(this);
    this.random = random;
    this.disk = new SimDisk(this, hostRules, random.split(), found);
    this.requests = new SimRequests(this, hostRules);
    this.ratePerMille = 1000L + random.nextInt(1 + group.profile().clockSpreadPerMille);
    start();
  }

  MemberId id() {
    return id;
  }

  SimGroup group() {
    return group;
  }

  /** The current incarnation of the member, or the last one while it is down. */
  RaftNode node() {
    return node;
  }

  KvMachine machine() {
    return machine;
  }

  SimDisk disk() {
    return disk;
  }

  SimRequests requests() {
    return requests;
  }

  boolean up() {
    return up;
  }

  boolean leads() {
    return up && node.role() == Effect.Role.LEADER;
  }

  void start() {
    if (up) {
      return;
    }
    if (machine == null || !hostRules.keepsStateOverRestart()) {
      machine = new KvMachine(hostRules.knowsSessions());
    }
    group.invariants().restarted(id);
    up = true;
    node =
        new RaftNode(
            id,
            group.config(),
            disk.state(),
            hostRules.random(random.split()),
            clockNanos(),
            safetyRules);
    watch = new StepWatch(this::breach);
    wakeAtNanos = Long.MAX_VALUE;
    planToWake();
  }

  /** Unsynced writes are lost, with the effects that waited for them. */
  void crash() {
    if (!up) {
      return;
    }
    up = false;
    incarnation++;
    disk.losePower();
    waiting.clear();
    unfinishedBatch = List.of();
    requests.close();
  }

  /** Keeps the timer from firing for this long; the clock keeps running. */
  void stallTimer(long nanos) {
    stalledUntilNanos = group.agenda().nowNanos() + nanos;
    planToWake();
  }

  void slowDisk(long nanos) {
    slowUntilNanos = group.agenda().nowNanos() + nanos;
  }

  /** Ends the failures and delays of its disk. */
  void repairDisk() {
    slowUntilNanos = 0;
    disk.repair();
  }

  void receive(MemberId from, Message message) {
    hostRules.incoming(this, new Input.Received(from, message)).ifPresent(this::step);
  }

  void written(long number) {
    for (Effect.Send send : List.copyOf(waiting)) {
      if (send.afterPersist() <= number) {
        waiting.remove(send);
        post(send);
      }
    }
    step(new Input.Persisted(number));
  }

  void takeSnapshot() {
    if (up && machine.index() > node.log().snapshotPosition().index()) {
      step(new Input.SnapshotTaken(machine.index(), machine.snapshot()));
    }
  }

  void step(Input input) {
    if (!up) {
      return;
    }
    var before = MemberSnapshot.of(node);
    List<Effect> effects;
    try {
      effects = node.step(clockNanos(), input);
    } catch (IllegalStateException | IllegalArgumentException fallen) {
      group.fallen(this, fallen);
      return;
    }
    if (group.watched()) {
      watch.stepped(node, input, effects);
    }
    for (Effect effect : effects) {
      perform(effect);
    }
    group.checks().stepped(this, before);
    planToWake();
  }

  private void perform(Effect effect) {
    switch (effect) {
      case Effect.Persist persist -> write(hostRules.persisting(this, persist));
      case Effect.Send send -> {
        if (disk.done(send.afterPersist()) || hostRules.leavesAtOnce(send.message())) {
          post(send);
        } else {
          waiting.add(send);
        }
      }
      case Effect.Apply(List<Entry> entries) -> applyBatch(entries);
      case Effect.Restore(Snapshot snapshot) -> {
        if (!hostRules.keepsStateOverRestart() || machine.index() == 0) {
          machine.restore(snapshot);
          group.invariants().applied(id, machine.index(), machine.digest());
        }
      }
      case Effect.Accepted accepted -> requests.accepted(accepted);
      case Effect.Refused rejected -> requests.rejected(rejected);
      case Effect.ReadReady ready -> requests.readReady(ready);
      case Effect.RoleChanged changed -> {}
      case Effect.MembershipChanged changed -> {}
      case Effect.TransferEnded ended -> {}
    }
  }

  private void applyBatch(List<Entry> entries) {
    if (!hostRules.skipsUnfinishedBatch()) {
      entries.forEach(this::apply);
      return;
    }
    unfinishedBatch = entries;
    int present = incarnation;
    group.after(
        random.nextLong(Harness.TICK),
        () -> {
          if (up && incarnation == present && unfinishedBatch.equals(entries)) {
            unfinishedBatch = List.of();
            entries.forEach(this::apply);
          }
        });
  }

  private void apply(Entry entry) {
    var effect = machine.apply(entry);
    group.invariants().applied(id, entry.index(), machine.digest());
    group.committedHistory().applied(entry, effect);
    requests.applied(entry);
  }

  private void write(Effect.Persist persist) {
    disk.begin(persist);
    int present = incarnation;
    group.after(
        writeNanos(),
        () -> {
          if (up && incarnation == present) {
            disk.finishOldest();
          }
        });
    if (!hostRules.syncs()) {
      group.after(random.nextLong(20 * Harness.TICK), disk::flush);
    }
  }

  private long writeNanos() {
    boolean slow = group.agenda().nowNanos() < slowUntilNanos;
    long worst = group.profile().writeTicks * Harness.TICK * (slow ? 5 : 1);
    return random.nextInt(3) > 0 && !slow ? random.nextLong(worst / 20) : random.nextLong(worst);
  }

  private void post(Effect.Send send) {
    if (group.watched() && !keeps(send)) {
      breach("sends %s, which its disk does not hold it to (figure 2)".formatted(send.message()));
    }
    group.network().post(id, send.to(), hostRules.outgoing(this, send.message()));
  }

  /** Returns whether the state that the message promises is durable. */
  private boolean keeps(Effect.Send send) {
    boolean voted = send.message() instanceof Message.VoteReply reply && reply.granted();
    return disk.done(send.afterPersist())
        && (!voted || disk.state().hardState().term() >= send.message().term());
  }

  private void breach(String what) {
    throw new Invariants.Broken(Invariants.STEPS, "member " + id + " " + what);
  }

  private void planToWake() {
    long dueNanos = Math.max(0, node.deadlineNanos() - clockNanos()) * 1000 / ratePerMille + 1;
    long inNanos = Math.max(dueNanos, stalledUntilNanos - group.agenda().nowNanos());
    long at = group.agenda().nowNanos() + inNanos;
    if (at == wakeAtNanos) {
      return;
    }
    wakeAtNanos = at;
    int present = incarnation;
    group.after(
        inNanos,
        () -> {
          if (up && incarnation == present && wakeAtNanos == at) {
            wakeAtNanos = Long.MAX_VALUE;
            step(new Input.Woken());
          }
        });
  }

  private long clockNanos() {
    return group.agenda().nowNanos() / 1000 * ratePerMille;
  }
}
