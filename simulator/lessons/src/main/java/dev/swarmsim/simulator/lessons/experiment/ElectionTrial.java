package dev.swarmsim.simulator.lessons.experiment;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.ElectionRules;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.HardState;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.scenario.Distribution;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * One leader crash in a group of five {@link RaftNode}s, in the worst case of the Raft paper's
 * §9.3.
 *
 * <p>The followers' logs have different lengths, so two of the four cannot win. The leader
 * broadcasts a heartbeat, which synchronizes their timers, and crashes at a uniformly random time
 * within its heartbeat interval, which is half of the minimum election timeout.
 */
final class ElectionTrial {
  private static final int MEMBERS = 5;
  private static final long TERM = 1;
  private static final long TICK_NANOS = 1_000_000;
  private static final MemberId LEADER = new MemberId(MEMBERS);
  private static final Configuration GROUP =
      Configuration.of(
          IntStream.rangeClosed(1, MEMBERS)
              .mapToObj(id -> new Member(new MemberId(id), "m" + id, ""))
              .toList());

  private final EventQueue queue = new EventQueue();
  private final SortedMap<MemberId, Survivor> survivors = new TreeMap<>();
  private final Distribution delay;
  private final Distribution sync;
  private final RandomGenerator random;
  private final long crashNanos;
  private boolean elected;

  /**
   * @param delay the one-way latency of a message
   * @param sync the time until a write is durable
   */
  ElectionTrial(TimeoutRange range, Distribution delay, Distribution sync, RandomGenerator random) {
    this.delay = delay;
    this.sync = sync;
    this.random = random;
    RaftConfig config =
        RaftConfig.docker()
            .but()
            .tickNanos(TICK_NANOS)
            .electionTicks(range.minMillis())
            .heartbeatTicks(range.minMillis() / 2)
            .checkQuorum(false)
            .electionRules(ElectionRules.PAPER)
            .build();
    crashNanos = random.nextLong(config.heartbeatTicks() * TICK_NANOS);
    var log = new ArrayList<>(List.of(new Entry(1, TERM, new Entry.Membership(GROUP))));
    for (int id = 1; id < MEMBERS; id++) {
      log.add(new Entry(log.size() + 1L, TERM, new Entry.Noop()));
      var durable =
          new DurableState(new HardState(TERM, Optional.of(LEADER), 1), Optional.empty(), log);
      var member = new MemberId(id);
      survivors.put(
          member,
          new Survivor(new RaftNode(member, config, durable, new TimeoutDraws(range, random), 0)));
      send(LEADER, member, new Message.Heartbeat(TERM, 1, 1), 0);
    }
  }

  /**
   * Returns the time from the crash to a new leader, at most {@link ExperimentResult#LIMIT_NANOS}.
   */
  long run() {
    while (!elected && queue.nextNanos() < crashNanos + ExperimentResult.LIMIT_NANOS) {
      queue.step();
    }
    return elected ? queue.nowNanos() - crashNanos : ExperimentResult.LIMIT_NANOS;
  }

  /** Returns how many terms have begun since the crash. */
  long terms() {
    return survivors.values().stream().mapToLong(one -> one.raft.term()).max().orElseThrow() - TERM;
  }

  private void send(MemberId from, MemberId to, Message message, long leavesNanos) {
    if (!to.equals(LEADER)) {
      queue.at(
          leavesNanos + delay.draw(random),
          () -> survivors.get(to).step(new Input.Received(from, message)));
    }
  }

  /** Hosts a member: its timer, its disk and its outgoing messages. */
  private final class Survivor {
    private final RaftNode raft;
    private long timerNanos;
    private long durableNanos;

    Survivor(RaftNode raft) {
      this.raft = raft;
    }

    void step(Input input) {
      long now = queue.nowNanos();
      for (Effect effect : raft.step(now, input)) {
        if (effect instanceof Effect.Persist write) {
          durableNanos = Math.max(now, durableNanos) + (write.sync() ? sync.draw(random) : 0);
          queue.at(durableNanos, () -> step(new Input.Persisted(write.number())));
        } else if (effect instanceof Effect.Send(var to, var message, long afterPersist)) {
          send(raft.id(), to, message, afterPersist == 0 ? now : Math.max(now, durableNanos));
        }
      }
      elected |= raft.role() == Effect.Role.LEADER;
      if (raft.deadlineNanos() != timerNanos) {
        timerNanos = raft.deadlineNanos();
        queue.at(Math.max(now, timerNanos), () -> step(new Input.Woken()));
      }
    }
  }

  /**
   * A member adds {@code nextInt(E)} ticks to its minimum timeout E and has no setting for a
   * narrower range, which would only do harm. This generator substitutes the experiment's range.
   */
  private record TimeoutDraws(TimeoutRange range, RandomGenerator source)
      implements RandomGenerator {
    @Override
    public long nextLong() {
      return source.nextLong();
    }

    @Override
    public int nextInt(int electionTicks) {
      return source.nextInt(range.maxMillis() - range.minMillis() + 1);
    }
  }
}
