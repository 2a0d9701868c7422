package dev.swarmsim.raft.transcript;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftConfig;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** The members of a group, the messages in flight between them, and the transcript's output. */
final class TranscriptGroup {
  static final long TICK = TimeUnit.MILLISECONDS.toNanos(100);

  private static final int MAX_DELIVERIES = 10_000;

  /** A message in flight, with a unique number. */
  record Envelope(long number, MemberId from, MemberId to, Message message) {}

  private final SortedMap<MemberId, TranscriptMember> actors = new TreeMap<>();
  private final List<Envelope> underWay = new ArrayList<>();
  private List<String> log = new ArrayList<>();
  private Predicate<Envelope> lost = _ -> false;
  private boolean quiet;
  private long lastNumber;

  static Member member(long id) {
    return new Member(new MemberId(id), "host" + id + ":1", "");
  }

  static Configuration voters(int count) {
    List<Member> members = new ArrayList<>();
    for (int id = 1; id <= count; id++) {
      members.add(member(id));
    }
    return Configuration.of(members);
  }

  /** Starts or restarts a member, and runs its first step. */
  void start(MemberId id, RaftConfig config, DurableState found) {
    TranscriptMember before = actors.get(id);
    long nowNanos = before == null ? TimeUnit.HOURS.toNanos(1) : before.nowNanos();
    TranscriptMember actor = new TranscriptMember(this, id, config, found, nowNanos);
    actors.put(id, actor);
    actor.step(new Input.Woken());
  }

  TranscriptMember actor(MemberId id) {
    TranscriptMember actor = actors.get(id);
    if (actor == null) {
      throw new ScriptException("there is no member " + id);
    }
    return actor;
  }

  Collection<TranscriptMember> actors() {
    return actors.values();
  }

  /** The member is gone; what it had not written is lost. */
  DurableState remove(MemberId id) {
    DurableState left = actor(id).disk().state();
    actors.remove(id);
    return left;
  }

  /** Selects whether only outcomes are printed (roles, applied entries, results), or everything. */
  void quiet(boolean only) {
    quiet = only;
  }

  void log(MemberId who, String what) {
    log.add(who + " " + what);
  }

  void detail(MemberId who, String what) {
    if (!quiet) {
      log(who, what);
    }
  }

  void log(String line) {
    log.add(line);
  }

  /** Returns the output since the last call. */
  List<String> takeOutput() {
    List<String> taken = log;
    log = new ArrayList<>();
    return taken;
  }

  void post(MemberId from, Effect.Send send) {
    Envelope envelope = new Envelope(++lastNumber, from, send.to(), send.message());
    boolean gone = lost.test(envelope);
    detail(
        from,
        "-> %s %s%s"
            .formatted(send.to(), TranscriptFormat.of(send.message()), gone ? " (lost)" : ""));
    if (!gone) {
      underWay.add(envelope);
    }
  }

  /** Drops messages on the links that match the predicate from now on. */
  void lose(Predicate<Envelope> which) {
    lost = which;
  }

  /** Returns the messages in flight on these links, in the order of sending. */
  List<Envelope> underWay(Link link) {
    return underWay.stream().filter(link::covers).toList();
  }

  void drop(Envelope envelope) {
    remove(envelope);
    detail(
        envelope.to(),
        "never gets from %s %s"
            .formatted(envelope.from(), TranscriptFormat.of(envelope.message())));
  }

  void repeat(Envelope envelope) {
    underWay.add(new Envelope(++lastNumber, envelope.from(), envelope.to(), envelope.message()));
  }

  void deliver(Envelope envelope) {
    remove(envelope);
    TranscriptMember receiver = actors.get(envelope.to());
    String words = "<- %s %s".formatted(envelope.from(), TranscriptFormat.of(envelope.message()));
    if (receiver == null) {
      detail(envelope.to(), words + " (nobody there)");
      return;
    }
    detail(envelope.to(), words);
    receiver.step(new Input.Received(envelope.from(), envelope.message()));
  }

  /** Delivers messages until none is in flight. */
  void settle() {
    for (int i = 0; !underWay.isEmpty(); i++) {
      if (i == MAX_DELIVERIES) {
        throw new ScriptException("they never stop talking: " + MAX_DELIVERIES + " messages");
      }
      deliver(underWay.getFirst());
    }
  }

  private void remove(Envelope envelope) {
    if (!underWay.remove(envelope)) {
      throw new IllegalStateException("not under way: " + envelope);
    }
  }
}
