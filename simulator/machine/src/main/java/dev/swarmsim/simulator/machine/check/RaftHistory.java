package dev.swarmsim.simulator.machine.check;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.RaftNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * State shared by the checks of one Raft group: each member's log fingerprints and the committed
 * history. It receives each step before the checks do.
 *
 * <p>The history starts with the log of the group's first member: at entry 1, or after the snapshot
 * from which a new cluster was forced.
 */
public final class RaftHistory {
  private final PerNode.Positions positions = new PerNode.Positions();
  private final PerNode<Seen> members = perNode();

  /** Looked up only, never iterated. */
  private final Map<MemberId, String> hosts = new HashMap<>();

  private final List<Committed> committed = new ArrayList<>();
  private final TreeMap<Long, Configuration> configurations = new TreeMap<>();

  private final CommandChecksums checksums = new CommandChecksums();
  private long electionTimeoutNanos;
  private boolean begun;
  private long beginsBehind;
  private boolean configurationIsNew;

  /** Observed state of the member on one host. */
  private static final class Seen {
    private final Fingerprints log;
    private final Deque<Underway> underway = new ArrayDeque<>();
    private long durableIndex;
    private RaftNode raft;
    private Configuration configuration;
    private Effect.Role role;
    private long term;
    private long commitIndex;
    private long appliedIndex;

    Seen(Fingerprints log) {
      this.log = log;
    }

    /** Stores the member's role and term, and returns whether one of them changed. */
    boolean changesRole(RaftNode now) {
      boolean changed = role != now.role() || term != now.term();
      role = now.role();
      term = now.term();
      return changed;
    }

    /** Stores the member's commit and applied index, and returns whether one of them changed. */
    boolean changesCommit(RaftNode now) {
      boolean changed = commitIndex != now.commitIndex() || appliedIndex != now.appliedIndex();
      commitIndex = now.commitIndex();
      appliedIndex = now.appliedIndex();
      return changed;
    }
  }

  /** An unsynced write, and the last log index after it. */
  private record Underway(long number, long lastIndex) {}

  /**
   * A committed entry, as first observed.
   *
   * @param index its log index
   * @param term its term
   * @param print its fingerprint
   * @param by the host that committed it first
   * @param inTerm that host's term at the time
   */
  public record Committed(long index, long term, long print, String by, long inTerm) {}

  RaftHistory(long electionTimeoutNanos) {
    this.electionTimeoutNanos = electionTimeoutNanos;
  }

  /** Returns an empty table with a value for each node of this group. */
  public <T> PerNode<T> perNode() {
    return new PerNode<>(positions);
  }

  void started(RaftStart start) {
    if (!begun) {
      begun = true;
      beginsBehind = start.durable().snapshot().map(first -> first.last().index()).orElse(0L);
      start
          .durable()
          .snapshot()
          .ifPresent(first -> configurations.put(beginsBehind, first.configuration()));
    }
    var seen = new Seen(new Fingerprints(checksums));
    seen.log.load(start.durable(), this);
    seen.durableIndex = seen.log.lastIndex();
    members.put(start.node(), seen);
  }

  /** Records a step and returns its set of {@link StepTrait}s. */
  @SuppressWarnings("ReferenceEquality") // An equal copy only causes one redundant check.
  int stepped(RaftStep step) {
    Seen seen = members.get(step.node());
    RaftNode raft = step.raft();
    boolean first = seen.raft != raft;
    int traits = first ? StepTrait.SETS - 1 : StepTrait.ANY.bitIf(true);
    if (step.input() instanceof Input.Persisted persisted) {
      done(seen, persisted.number());
      traits |= StepTrait.PERSISTED.bitIf(true);
    }
    Optional<Effect.Persist> write = step.write();
    if (write.isPresent()) {
      write(seen, write.get());
      traits |= StepTrait.ENTRIES.bitIf(!write.get().entries().isEmpty());
      traits |= StepTrait.SYNCED_WRITE.bitIf(write.get().sync());
    }
    Configuration configuration = raft.configuration();
    configurationIsNew = first || seen.configuration != configuration;
    if (configurationIsNew) {
      seen.raft = raft;
      seen.configuration = configuration;
      hosts.put(raft.id(), step.node());
    }
    boolean newRole = seen.changesRole(raft) || configurationIsNew || step.roleChange().isPresent();
    return traits
        | StepTrait.ROLE.bitIf(newRole)
        | StepTrait.COMMIT.bitIf(seen.changesCommit(raft))
        | StepTrait.BY_LEADER.bitIf(raft.role() == Effect.Role.LEADER)
        | StepTrait.PROPOSAL.bitIf(step.input() instanceof Input.Propose)
        | StepTrait.VOTE_REQUEST.bitIf(
            step.input() instanceof Input.Received received
                && received.message() instanceof Message.VoteRequest);
  }

  /** Records a durable write. The member may crash before it is notified. */
  void synced(String node, long number) {
    done(members.get(node), number);
  }

  private static void done(Seen seen, long number) {
    while (!seen.underway.isEmpty() && seen.underway.peek().number() <= number) {
      seen.durableIndex = seen.underway.remove().lastIndex();
    }
  }

  private void write(Seen seen, Effect.Persist write) {
    seen.log.write(write, this);
    if (!write.entries().isEmpty() || write.snapshot().isPresent()) {
      seen.underway.add(new Underway(write.number(), seen.log.lastIndex()));
    }
  }

  /** Returns a member's last durable index; 0 for an unknown member. */
  long durableIndex(MemberId member) {
    String host = hosts.get(member);
    return host == null ? 0 : members.get(host).durableIndex;
  }

  /** Returns whether the last step changed its member's configuration. */
  boolean configurationIsNew() {
    return configurationIsNew;
  }

  /** Records the longest election timeout of a member that was configured by itself. */
  public void includeElectionTimeout(long nanos) {
    electionTimeoutNanos = Math.max(electionTimeoutNanos, nanos);
  }

  /** Returns the longest election timeout of the members. */
  long electionTimeoutNanos() {
    return electionTimeoutNanos;
  }

  /** Returns the log of the member on a host. */
  public Fingerprints log(String node) {
    return members.get(node).log;
  }

  /** Returns the log on the host where a member last ran; empty for an unknown member. */
  Optional<Fingerprints> logOf(MemberId member) {
    return Optional.ofNullable(hosts.get(member)).map(this::log);
  }

  /** Returns the committed entry at an index; null if the index is outside the history. */
  public Committed committedAt(long index) {
    return index > beginsBehind && index <= committedIndex()
        ? committed.get((int) (index - beginsBehind - 1))
        : null;
  }

  /** Returns the committed fingerprint at an index, if known. */
  OptionalLong committedPrint(long index) {
    if (index == beginsBehind) {
      return OptionalLong.of(Fingerprints.NOTHING);
    }
    Committed known = committedAt(index);
    return known == null ? OptionalLong.empty() : OptionalLong.of(known.print());
  }

  /** Returns the highest commit index that any member has reached. */
  public long committedIndex() {
    return beginsBehind + committed.size();
  }

  /** Records the next committed entry. */
  void commit(Committed entry, RaftNode raft) {
    committed.add(entry);
    if (entry.index() >= raft.firstCachedIndex()
        && raft.log().entryAt(entry.index()).payload() instanceof Entry.Membership membership) {
      configurations.put(entry.index(), membership.configuration());
    }
  }

  /** Returns the latest committed membership; empty before the first. */
  public Configuration configuration() {
    return configurations.isEmpty() ? Configuration.EMPTY : configurations.lastEntry().getValue();
  }
}
