package dev.swarmsim.simulator.machine.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** A Raft group and its client, on any {@link ClusterPlatform}. */
final class RaftCluster implements AutoCloseable {
  /** Ticks of 20 ms, and chunks so small that a snapshot has several. */
  private static final RaftConfig CONFIG =
      RaftConfig.docker()
          .but()
          .tickNanos(TimeUnit.MILLISECONDS.toNanos(20))
          .preVote(true)
          .entriesForSlowFollowers(2)
          .snapshotChunkBytes(64)
          .build();

  /** Four minutes in steps of 10 ms: only a group that hangs reaches it. */
  private static final int LOOKS = 24_000;

  private static final int LOOKS_BEFORE_REPEAT = 20;

  private final TreeMap<MemberId, RaftMember> running = new TreeMap<>();
  private final TreeMap<MemberId, ClusterPlatform.Place> places = new TreeMap<>();
  private final ClusterPlatform platform;
  private final Configuration founders;

  /** Starts so many members. */
  RaftCluster(ClusterPlatform platform, int members) {
    this.platform = platform;
    var initialMembers = new ArrayList<Member>();
    for (int id = 1; id <= members; id++) {
      var member = new MemberId(id);
      initialMembers.add(new Member(member, platform.address(member), ""));
    }
    founders = Configuration.of(initialMembers);
    initialMembers.forEach(member -> start(member.id()));
  }

  /** Starts a member with what is on its disk. */
  void start(MemberId id) {
    ClusterPlatform.Place place = platform.start(id);
    places.put(id, place);
    running.put(id, ask(id, () -> new RaftMember(id, CONFIG, founders, place)));
    log(id, running.get(id)::start);
  }

  void crash(MemberId id) {
    log(id, running.get(id)::stop);
    running.remove(id);
    places.remove(id);
    platform.crash(id);
  }

  /** Returns the running members. */
  List<MemberId> running() {
    return List.copyOf(running.keySet());
  }

  /** Waits for a member that leads. */
  MemberId leader() {
    for (int look = 0; look < LOOKS; look++) {
      for (MemberId id : running.keySet()) {
        RaftMember member = running.get(id);
        if (soon(id, () -> member.raft().role() == Effect.Role.LEADER)) {
          return id;
        }
      }
    }
    throw new AssertionError("no leader");
  }

  /** Commits a text: asks one member, follows redirects, and retries if needed. */
  void commit(MemberId contact, String text) {
    for (int attempt = 0; attempt < LOOKS / LOOKS_BEFORE_REPEAT; attempt++) {
      MemberId asked =
          ask(contact, running.get(contact).raft()::leader)
              .filter(running::containsKey)
              .orElse(contact);
      RaftMember member = running.get(asked);
      log(asked, () -> member.propose(text));
      for (int look = 0; look < LOOKS_BEFORE_REPEAT; look++) {
        if (soon(asked, () -> member.history().contains(text))) {
          return;
        }
      }
    }
    throw new AssertionError("\"" + text + "\" was never committed");
  }

  /** Waits until a member has applied exactly that. */
  void awaitHistory(MemberId id, List<String> expected) {
    RaftMember member = running.get(id);
    for (int look = 0; look < LOOKS; look++) {
      if (soon(id, () -> member.history().size() >= expected.size())) {
        break;
      }
    }
    assertEquals(expected, ask(id, member::history), "member " + id);
  }

  /** Returns how often a running member received a snapshot. */
  int restored(MemberId id) {
    return ask(id, running.get(id)::restored);
  }

  private <T> T ask(MemberId id, Callable<T> question) {
    return platform.await(places.get(id).wiring().loop().submit(question));
  }

  private void log(MemberId id, Runnable order) {
    platform.await(places.get(id).wiring().loop().submit(order));
  }

  /** Waits briefly before asking, which gives the members time on every platform. */
  private boolean soon(MemberId id, Callable<Boolean> question) {
    return platform.await(
        places.get(id).wiring().loop().schedule(question, 10, TimeUnit.MILLISECONDS));
  }

  @Override
  public void close() {
    running().forEach(this::crash);
    platform.close();
  }
}
