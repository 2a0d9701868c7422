package dev.swarmsim.raft.host;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.kv.KeyValueMachine;
import dev.swarmsim.raft.session.SessionMachine;
import dev.swarmsim.raft.storage.DiskException;
import dev.swarmsim.raft.transport.LinkConfig;
import dev.swarmsim.raft.transport.NettyTransport;
import dev.swarmsim.simulator.disk.CrashMode;
import dev.swarmsim.simulator.disk.Latency;
import dev.swarmsim.simulator.disk.SimDisk;
import dev.swarmsim.simulator.net.NettyWires;
import dev.swarmsim.simulator.net.NodeGate;
import dev.swarmsim.simulator.net.SimNetwork;
import dev.swarmsim.simulator.time.EventQueue;
import dev.swarmsim.simulator.time.RandomStreams;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * The library's key-value store in a simulated world: its own hosts of members, its requests,
 * sessions, log and transport, over simulated channels and disks, on virtual time. Only the threads
 * are not there.
 */
final class SimulatedStore {
  /** What is wrong with it, to see whether anybody notices. */
  enum RuleOverrides {
    NOTHING,
    /** Members answer reads from what they hold, without asking a quorum. */
    READS_WITHOUT_QUORUM,
    /** Clients repeat writes outside any session, so that they are applied as often. */
    NO_SESSIONS
  }

  /** How long a machine stands still whose disk failed. */
  private static final long REPAIR_NANOS = 500_000_000L;

  private static final int SNAPSHOT_EVERY = 200;
  private static final String CLUSTER = "kv";

  private final EventQueue queue = new EventQueue();
  private final RandomStreams streams;
  private final NettyWires wires;
  private final RaftConfig config;
  private final RuleOverrides plant;
  private final Configuration founders;
  private final List<Place> places = new ArrayList<>();

  /** A machine, and the member that runs on it now. */
  private final class Place {
    private final MemberId id;
    private final String host;
    private final SimDisk disk;
    private final RandomGenerator crashes;
    private NodeGate gate;
    private MemberHost member;
    private KeyValueMachine held;
    private boolean up;
    private int lives;

    Place(int number) {
      id = new MemberId(number);
      host = "m" + number;
      disk = new SimDisk(Latency.DEFAULT, streams.stream("disk", host));
      crashes = streams.stream("crash", host);
    }
  }

  /** Starts so many members. */
  SimulatedStore(long seed, int members, RaftConfig config, RuleOverrides plant) {
    this.streams = new RandomStreams(seed);
    this.wires = new NettyWires(new SimNetwork(queue, streams), LinkConfig.DEFAULT);
    this.config = config;
    this.plant = plant;
    var initialMembers = new ArrayList<Member>();
    for (int number = 1; number <= members; number++) {
      places.add(new Place(number));
      initialMembers.add(new Member(new MemberId(number), "m" + number + ":2377", ""));
    }
    this.founders = Configuration.of(initialMembers);
    for (int i = 0; i < members; i++) {
      start(i);
    }
  }

  RuleOverrides plant() {
    return plant;
  }

  EventQueue queue() {
    return queue;
  }

  RandomStreams streams() {
    return streams;
  }

  SimNetwork network() {
    return wires.network();
  }

  int size() {
    return places.size();
  }

  String host(int place) {
    return places.get(place).host;
  }

  boolean up(int place) {
    return places.get(place).up;
  }

  /** Returns the place of the one member that leads. */
  int leader() {
    return IntStream.range(0, size())
        .filter(place -> places.get(place).member.status().leads())
        .findFirst()
        .orElseThrow();
  }

  boolean paused(int place) {
    return places.get(place).gate.paused();
  }

  /** Which member a leader is that a member named. */
  int placeOf(Member member) {
    return Math.toIntExact(member.id().value() - 1);
  }

  /** Lets time pass. */
  void runUntil(long nanos) {
    while (queue.nextNanos() <= nanos) {
      queue.step();
    }
    queue.advanceTo(nanos);
  }

  // ---- Faults

  /** Starts a member on what is on its disk. */
  void start(int number) {
    Place place = places.get(number);
    place.gate = wires.start(place.host);
    place.up = true;
    place.lives++;
    NodeGate gate = place.gate;
    gate.execute(
        () -> {
          try {
            begin(place, number, gate);
          } catch (DiskException diskFailure) {
            startFailed(number);
          }
        });
  }

  private void begin(Place place, int number, NodeGate gate) {
    var log =
        new SimulatedLog(
            place.disk,
            founders,
            (task, nanos) -> {
              var unused = queue.after(nanos, () -> gate.enter(task));
            });
    place.held = new KeyValueMachine();
    place.member =
        new MemberHost(
            settings(place, number).toOptions(),
            new SessionMachine(place.held),
            wires.wiring(gate),
            log,
            streams.stream("raft", place.host, Integer.toString(place.lives)));
    var unused = place.member.listen();
  }

  /** The disk failed while the log was read: the process ends, and is started again soon. */
  private void startFailed(int number) {
    places.get(number).up = false;
    int incarnation = places.get(number).lives;
    var unused = queue.after(0L, () -> crash(number, CrashMode.LOSE_UNSYNCED));
    unused =
        queue.after(
            REPAIR_NANOS,
            () -> {
              if (!up(number) && places.get(number).lives == incarnation) {
                start(number);
              }
            });
  }

  private RaftSettings settings(Place place, int number) {
    return new RaftSettings(
        place.id,
        place.host + ":2377",
        CLUSTER,
        founders,
        config,
        new Storage.OnDisk(place.disk),
        SNAPSHOT_EVERY,
        LinkConfig.DEFAULT,
        NettyTransport.Settings.DEFAULT_MAX_FRAME_BYTES,
        new RaftMetrics() {
          @Override
          public void failed(Throwable cause) {
            diskFailed(number, cause);
          }
        });
  }

  /** A member that cannot write stops; its machine is repaired and started soon. */
  private void diskFailed(int number, Throwable cause) {
    if (!(cause instanceof DiskException)) {
      throw new IllegalStateException("member " + (number + 1) + " failed", cause);
    }
    int incarnation = places.get(number).lives;
    var unused =
        queue.after(
            REPAIR_NANOS,
            () -> {
              if (up(number) && places.get(number).lives == incarnation) {
                crash(number, CrashMode.LOSE_UNSYNCED);
                start(number);
              }
            });
  }

  /** Power is gone: of what was not synced some is lost, or half of a write stays. */
  void crash(int number, CrashMode mode) {
    Place place = places.get(number);
    wires.crash(place.host);
    place.up = false;
    var unused = place.disk.crash(mode, place.crashes);
  }

  /** The process is killed; the machine keeps what it was told to write. */
  void kill(int number) {
    wires.kill(places.get(number).host);
    places.get(number).up = false;
  }

  /** Closes the member, as its application would. */
  void stop(int number) {
    Place place = places.get(number);
    place.gate.execute(
        () -> {
          var unused = place.member.stop("it was closed");
        });
  }

  void pause(int number) {
    wires.pause(places.get(number).host);
  }

  void resume(int number) {
    if (up(number)) {
      wires.resume(places.get(number).host);
    }
  }

  /** The next sync fails, and the member with it. */
  void failDisk(int number) {
    places.get(number).disk.failNextSync();
  }

  /** From now on the machine's clock is so many millionths too fast. */
  void drift(int number, long millionths) {
    Place place = places.get(number);
    network().clock(place.host).drift(millionths);
    place.gate.clockChanged();
  }

  // ---- Requests

  /** Asks a member to have a command replicated; never answered if its process ends before. */
  CompletableFuture<ByteString> propose(int number, ByteString command) {
    var result = new CompletableFuture<ByteString>();
    ask(number, new Request.Propose(command, result), result);
    return result;
  }

  /** Asks a member what a key holds. */
  CompletableFuture<Optional<String>> read(int number, String key) {
    Place place = places.get(number);
    var result = new CompletableFuture<Optional<String>>();
    if (plant == RuleOverrides.READS_WITHOUT_QUORUM && place.up) {
      place.gate.execute(() -> result.complete(place.held.get(key)));
      return result;
    }
    Runnable query = () -> result.complete(place.held.get(key));
    ask(number, new Request.Read(query, result::completeExceptionally), result);
    return result;
  }

  private void ask(int number, Request request, CompletableFuture<?> result) {
    Place place = places.get(number);
    if (!place.up) {
      result.completeExceptionally(new RaftException.Stopped("nobody listens there", null));
      return;
    }
    place.gate.execute(() -> place.member.process(List.of(request)));
  }
}
