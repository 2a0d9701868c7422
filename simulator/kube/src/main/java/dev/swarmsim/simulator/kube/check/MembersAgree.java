package dev.swarmsim.simulator.kube.check;

import dev.swarmsim.kubernetes.etcd.EtcdPeer;
import dev.swarmsim.kubernetes.etcd.MemberTable;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.kube.plane.PlaneListener;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks that etcd's members have one sequence of member tables, and that Raft's membership follows
 * it. Raft's checks count only the voters that Raft knows.
 */
final class MembersAgree implements PlaneListener {
  /** A leader tries the next change twice in each election timeout, and few can be outstanding. */
  private static final int PATIENCE_TIMEOUTS = 30;

  /** Since when a leader has had other members than its table, and where its log ended then. */
  private record Lag(MemberTable table, long term, long sinceNanos, long lastIndex) {}

  private final CheckContext context;

  /** The table after each entry that has changed it, as the first member had it. */
  private final NavigableMap<Long, MemberTable> tables = new TreeMap<>();

  private Optional<Lag> lag = Optional.empty();

  MembersAgree(CheckContext context) {
    this.context = context;
  }

  @Override
  public void membersChanged(String node, long index, MemberTable table) {
    tables.putIfAbsent(index, table);
    membersLoaded(node, index, table);
  }

  @Override
  public void membersLoaded(String node, long index, MemberTable table) {
    Map.Entry<Long, MemberTable> first = tables.floorEntry(index);
    if (first != null && !first.getValue().equals(table)) {
      context.fail(
          "etcd on %s has other members than the rest".formatted(node),
          "after entry %d it has %s, and not %s".formatted(index, table, first.getValue()));
    }
  }

  /** A promotion may wait for its learner, so only who is a member at all counts. */
  @Override
  public void leads(String node, RaftNode raft, MemberTable table) {
    List<Long> inRaft =
        raft.configuration().members().stream().map(member -> member.id().value()).toList();
    if (inRaft.equals(table.members().stream().map(EtcdPeer::number).sorted().toList())) {
      lag = Optional.empty();
      return;
    }
    Lag known =
        lag.filter(one -> one.table().equals(table) && one.term() == raft.term())
            .orElseGet(
                () -> new Lag(table, raft.term(), raft.clockNanos(), raft.log().lastIndex()));
    lag = Optional.of(known);
    long patienceNanos =
        PATIENCE_TIMEOUTS * raft.config().tickNanos() * raft.config().electionTicks();
    if (raft.appliedIndex() > known.lastIndex() + table.members().size() + inRaft.size()
        && raft.clockNanos() - known.sinceNanos() > patienceNanos) {
      context.fail(
          "the leader %s counts other members than etcd lists".formatted(node),
          "Raft has %s, and the table %s".formatted(raft.configuration(), table));
    }
  }
}
