package dev.swarmsim.raft.metrics;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.host.FollowerLag;
import dev.swarmsim.raft.host.RaftMetrics;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Publishes the metrics of one member to a Micrometer registry, under names that begin with {@code
 * raft.}. To publish percentiles of the timers, configure the registry with a {@code MeterFilter}.
 *
 * <pre>{@code
 * options.metrics(new MicrometerMetrics(registry, Tags.of("cluster", "tickets", "member", "1")))
 * }</pre>
 *
 * <p>Pass the same instance when the member restarts in the same process: a registry keeps the
 * first gauge of a name.
 */
public final class MicrometerMetrics implements RaftMetrics {
  private static final double NANOS_PER_SECOND = 1e9;

  /** The gauges of one follower, and what they read. */
  private record Follower(AtomicReference<FollowerLag> lag, List<Gauge> gauges) {}

  private final MeterRegistry registry;
  private final Tags tags;
  private final AtomicLong term;
  private final AtomicLong leads;
  private final AtomicLong hasLeader;
  private final AtomicLong appliedIndex;
  private final AtomicLong snapshotBytes;
  private final Counter committed;
  private final Counter rejected;
  private final Counter unreachable;
  private final Counter failures;
  private final Timer commits;
  private final Timer writes;
  private final Timer snapshots;
  private final Map<MemberId, Follower> followers = new HashMap<>();

  /**
   * Registers the meters.
   *
   * @param tags distinguish this member from others in the same registry
   */
  public MicrometerMetrics(MeterRegistry registry, Iterable<Tag> tags) {
    this.registry = registry;
    this.tags = Tags.of(tags);
    term = gauge("raft.term", "The current term");
    leads = gauge("raft.leader", "1 on the leader");
    hasLeader = gauge("raft.leader.known", "1 while the member knows a leader");
    appliedIndex = gauge("raft.applied.index", "The last index that was applied");
    snapshotBytes = gauge("raft.snapshot.bytes", "Size of the last snapshot that was written");
    committed = counter("raft.commands", "Commands committed by this member as the leader");
    rejected = counter("raft.connections.rejected", "Connections that this member rejected");
    unreachable = counter("raft.peers.lost", "Times that a peer became unreachable");
    failures = counter("raft.failures", "Errors that stopped the member");
    commits = timer("raft.commit.latency", "From proposal to result, for each batch of commands");
    writes = timer("raft.log.sync", "Writing and syncing a batch of the log");
    snapshots = timer("raft.snapshot.write", "Writing a snapshot");
  }

  @Override
  public void roleChanged(Effect.Role role, long newTerm, Optional<MemberId> leader) {
    term.set(newTerm);
    leads.set(role == Effect.Role.LEADER ? 1 : 0);
    hasLeader.set(leader.isPresent() ? 1 : 0);
  }

  @Override
  public void applied(int count, long lastIndex) {
    appliedIndex.lazySet(lastIndex);
  }

  @Override
  public void restored(long lastIndex) {
    appliedIndex.lazySet(lastIndex);
  }

  @Override
  public void batchCommitted(int count, long nanos) {
    committed.increment(count);
    commits.record(nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public void written(int count, long nanos) {
    writes.record(nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public void snapshotWritten(long index, long bytes, long nanos) {
    snapshotBytes.set(bytes);
    snapshots.record(nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public void followerLagMeasured(List<FollowerLag> now) {
    now.forEach(lag -> followers.computeIfAbsent(lag.id(), _ -> register(lag)).lag().set(lag));
    for (MemberId id : List.copyOf(followers.keySet())) {
      if (now.stream().noneMatch(lag -> lag.id().equals(id))) {
        followers.remove(id).gauges().forEach(registry::remove);
      }
    }
  }

  @Override
  public void connectionRejected(String remote, String reason) {
    rejected.increment();
  }

  @Override
  public void peerUnreachable(String address, String reason) {
    unreachable.increment();
  }

  @Override
  public void failed(Throwable cause) {
    failures.increment();
  }

  @Override
  public void memberStopped() {
    leads.set(0);
    hasLeader.set(0);
    followerLagMeasured(List.of());
  }

  private Follower register(FollowerLag first) {
    var lag = new AtomicReference<>(first);
    Tags its = tags.and("follower", first.id().toString());
    return new Follower(
        lag,
        List.of(
            Gauge.builder("raft.follower.lag", () -> lag.get().entries())
                .description("Entries that the follower has not acknowledged")
                .baseUnit("entries")
                .tags(its)
                .register(registry),
            Gauge.builder("raft.follower.silence", () -> lag.get().silentNanos() / NANOS_PER_SECOND)
                .description("Time since the follower's last message")
                .baseUnit("seconds")
                .tags(its)
                .register(registry)));
  }

  private AtomicLong gauge(String name, String description) {
    var value = new AtomicLong();
    Gauge.builder(name, value::get).description(description).tags(tags).register(registry);
    return value;
  }

  private Counter counter(String name, String description) {
    return Counter.builder(name).description(description).tags(tags).register(registry);
  }

  private Timer timer(String name, String description) {
    return Timer.builder(name).description(description).tags(tags).register(registry);
  }
}
