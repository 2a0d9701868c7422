package dev.swarmsim.simulator.kube.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.swarmsim.kubernetes.etcd.MemberTable;
import dev.swarmsim.kubernetes.etcd.RevisionStore;
import dev.swarmsim.kubernetes.etcd.StoreCodec;
import dev.swarmsim.kubernetes.etcd.StoreTransaction;
import dev.swarmsim.simulator.kube.plane.StoreHistory;
import dev.swarmsim.simulator.machine.check.RaftChecks;
import dev.swarmsim.simulator.machine.check.RaftStep;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * What the members of etcd with one log share: its beginning, Raft's checks, and decoded commands.
 */
public final class EtcdGroup {
  private static final int MAX_DECODED = 20_000;
  private static final long MAX_DECODED_BYTES = 12 << 20;

  private record Decoded(StoreTransaction transaction, long bytes) {}

  private final StoreHistory history;
  private final long clusterId;
  private final MemberTable firstTable;
  private final RaftChecks checks;
  private StoreTransaction imported = new StoreTransaction("", List.of(), 0);

  /** Saves each member the decoding, and lets them share the objects' memory. */
  private final SequencedMap<ByteString, Decoded> decoded = new LinkedHashMap<>();

  private long decodedBytes;
  private MemberTable table;
  private long tableIndex;
  private long highestTerm;

  EtcdGroup(StoreHistory history, long clusterId, MemberTable firstTable, RaftChecks checks) {
    this.history = history;
    this.clusterId = clusterId;
    this.firstTable = firstTable;
    this.table = firstTable;
    this.checks = checks;
  }

  public StoreHistory history() {
    return history;
  }

  /** Returns etcd's id of the cluster. Another group may have the same. */
  public long clusterId() {
    return clusterId;
  }

  MemberTable firstTable() {
    return firstTable;
  }

  /** Returns the newest table that one of its members has applied. */
  public MemberTable table() {
    return table;
  }

  /**
   * Notes the table that a member has after an entry, and returns whether it is the first to have
   * it.
   */
  boolean applied(long index, MemberTable applied) {
    boolean first = index > tableIndex;
    if (first) {
      tableIndex = index;
      table = applied;
    }
    return first;
  }

  boolean hasChanged() {
    return tableIndex > 0;
  }

  RaftChecks checks() {
    return checks;
  }

  void stepped(RaftStep step) {
    highestTerm = Math.max(highestTerm, step.raft().term());
    checks.stepped(step);
  }

  /** Returns the highest term that a member has reached, even if that is off now. */
  public long highestTerm() {
    return highestTerm;
  }

  /** Lets each member begin with keys that are in its store, and not in its log. */
  void beginWith(List<StoreTransaction.Put> puts) {
    imported = new StoreTransaction("", puts, 0);
  }

  /** Returns a new state as it is before the first entry or snapshot of the log. */
  EtcdState firstState() {
    var store = new RevisionStore();
    store.apply(imported);
    return new EtcdState(store, firstTable);
  }

  ByteString encode(StoreTransaction transaction, RevisionStore store) {
    ByteString command = UnsafeByteOperations.unsafeWrap(StoreCodec.encode(transaction, store));
    var added = new Decoded(transaction, store.addedBytes(transaction));
    decodedBytes += decoded.putIfAbsent(command, added) == null ? added.bytes() : 0;
    while (decoded.size() > MAX_DECODED || decodedBytes > MAX_DECODED_BYTES) {
      decodedBytes -= decoded.pollFirstEntry().getValue().bytes();
    }
    return command;
  }

  StoreTransaction decode(ByteString command, RevisionStore store) {
    Decoded known = decoded.get(command);
    return known != null
        ? known.transaction()
        : StoreCodec.transaction(command.toByteArray(), store);
  }

  /** Returns the transaction in a recent entry of the log; empty for an old one. */
  public Optional<StoreTransaction> recent(ByteString command) {
    return Optional.ofNullable(decoded.get(command)).map(Decoded::transaction);
  }
}
