package dev.swarmsim.simulator.swarm.world.manager;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The election rules of etcd/raft with SwarmKit's settings, as tick counters. It shares no code
 * with the Raft library. Messages and writes take no time, and a log is only its length.
 */
final class EtcdElectionModel implements ElectingGroup {
  private static final int ELECTION_TICKS = 10;

  private final SplittableRandom random;
  private final List<Peer> peers = new ArrayList<>();
  private double now;

  EtcdElectionModel(int managers, long seed) {
    random = new SplittableRandom(seed);
    for (int i = 0; i < managers; i++) {
      peers.add(new Peer());
      peers.getLast().start();
    }
    peers.getFirst().campaign();
  }

  @Override
  public ElectingGroup apply(Event event, int manager) {
    Peer peer = peers.get(manager - 1);
    switch (event) {
      case CRASH, PAUSE -> peer.running = false;
      case RESTART -> peer.start();
      case ISOLATE -> peer.isolated = true;
      case RECONNECT -> peer.isolated = false;
      case STALL_DISK -> peer.stalled = true;
      case WRITE -> peer.write();
    }
    return this;
  }

  @Override
  public ElectingGroup run(double seconds) {
    now += seconds;
    for (Peer peer = nextToTick(); peer.nextTick <= now; peer = nextToTick()) {
      peer.nextTick++;
      if (peer.running) {
        peer.tick();
      }
    }
    return this;
  }

  private Peer nextToTick() {
    return peers.stream().min(Comparator.comparingDouble(peer -> peer.nextTick)).orElseThrow();
  }

  @Override
  public long leaderTerm() {
    return peers.stream()
        .filter(peer -> peer.running && peer.leads)
        .mapToLong(peer -> peer.term)
        .max()
        .orElse(0);
  }

  private final class Peer {
    boolean running;
    boolean isolated;
    boolean stalled;
    boolean leads;
    boolean knowsLeader;
    boolean hasQuorumContact;
    double nextTick;
    long term;
    long votedInTerm;
    int logLength;
    int elapsed;
    int timeout;

    void start() {
      running = true;
      nextTick = now + random.nextDouble();
      reset(term);
    }

    void reset(long newTerm) {
      term = newTerm;
      leads = false;
      knowsLeader = false;
      elapsed = 0;
      timeout = ELECTION_TICKS + random.nextInt(ELECTION_TICKS);
    }

    List<Peer> reachable() {
      return peers.stream()
          .filter(peer -> !peer.equals(this) && peer.running && !peer.isolated && !isolated)
          .toList();
    }

    void tick() {
      elapsed++;
      if (leads && elapsed >= ELECTION_TICKS) {
        elapsed = 0;
        if (!hasQuorumContact) {
          reset(term);
        }
        hasQuorumContact = false;
      }
      if (leads) {
        broadcast();
      } else if (elapsed >= timeout) {
        campaign();
      }
    }

    void write() {
      logLength++;
      if (stalled) {
        running = false;
      } else {
        broadcast();
      }
    }

    void broadcast() {
      long highest = term;
      for (Peer peer : reachable()) {
        highest = Math.max(highest, peer.term);
        if (peer.term < term) {
          peer.reset(term);
        }
        if (peer.term == term) {
          peer.knowsLeader = true;
          peer.elapsed = 0;
          peer.logLength = logLength;
        }
      }
      hasQuorumContact |= reachable().size() + 1 > peers.size() / 2;
      if (highest > term) {
        reset(highest);
      }
    }

    void campaign() {
      reset(term + 1);
      votedInTerm = term;
      int votes = 1;
      for (Peer peer : reachable()) {
        votes += peer.votesFor(this) ? 1 : 0;
      }
      if (votes > peers.size() / 2) {
        leads = true;
        knowsLeader = true;
        write();
      }
    }

    boolean votesFor(Peer candidate) {
      if (candidate.term < term || (knowsLeader && elapsed < ELECTION_TICKS)) {
        return false;
      }
      if (candidate.term > term) {
        reset(candidate.term);
      }
      if (votedInTerm == term || knowsLeader || candidate.logLength < logLength) {
        return false;
      }
      votedInTerm = term;
      elapsed = 0;
      return true;
    }
  }
}
