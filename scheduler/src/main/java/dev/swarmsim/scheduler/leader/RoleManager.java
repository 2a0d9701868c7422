package dev.swarmsim.scheduler.leader;

import dev.swarmsim.scheduler.leader.RaftMembership.Result;
import dev.swarmsim.scheduler.leader.Transactor.Outcome;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec.Role;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Reconciles each node's role with its desired role. A promotion only sets the role. A demotion
 * first removes the member from the Raft group and then makes the node a worker; it is retried
 * every 5 s while it would lose quorum. A member whose node was deleted is removed the same way
 * (SwarmKit, {@code manager/role_manager.go}).
 */
final class RoleManager implements ControlLoop {
  static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final String self;
  private final Transactor transactor;
  private final MemberList members;
  private final RaftMembership membership;

  /** Nodes that still need reconciling, including deleted ones. */
  private final SortedSet<String> pending = new TreeSet<>();

  /** Nodes with a change in flight. */
  private final SortedSet<String> inFlight = new TreeSet<>();

  private long deadlineNanos = Long.MAX_VALUE;

  RoleManager(String self, Transactor transactor, MemberList members, RaftMembership membership) {
    this.self = self;
    this.transactor = transactor;
    this.members = members;
    this.membership = membership;
  }

  @Override
  public void start(long nowNanos) {
    transactor.view().all(ObjectKind.NODE).forEach(node -> pending.add(node.getId()));
    members.members().forEach(member -> pending.add(member.nodeId()));
    reconcileAll(nowNanos);
  }

  @Override
  public void committed(long nowNanos, List<StoreEvent<?>> events) {
    for (StoreEvent<?> event : events) {
      event
          .about(ObjectKind.NODE)
          .ifPresent(node -> {
            pending.add(node.object().getId());
            reconcile(node.object().getId());
          });
    }
    setTimer(nowNanos);
  }

  @Override
  public void wake(long nowNanos) {
    if (nowNanos >= deadlineNanos) {
      reconcileAll(nowNanos);
    }
  }

  @Override
  public long deadlineNanos() {
    return deadlineNanos;
  }

  private void reconcileAll(long nowNanos) {
    List.copyOf(pending).forEach(this::reconcile);
    deadlineNanos = Long.MAX_VALUE;
    setTimer(nowNanos);
  }

  /** Arms the retry timer unless it is running, so that one node's events delay no other. */
  private void setTimer(long nowNanos) {
    if (pending.isEmpty()) {
      deadlineNanos = Long.MAX_VALUE;
    } else if (deadlineNanos == Long.MAX_VALUE) {
      deadlineNanos = nowNanos + RETRY_NANOS;
    }
  }

  private void reconcile(String nodeId) {
    if (inFlight.contains(nodeId)) {
      return;
    }
    var node = transactor.view().get(ObjectKind.NODE, nodeId);
    var desired = node.map(found -> found.getSpec().getDesiredRole()).orElse(Role.WORKER);
    if (node.isPresent() && node.get().getRole() == desired) {
      pending.remove(nodeId);
      return;
    }
    var member = members.onNode(nodeId);
    if (desired == Role.MANAGER) {
      setRole(nodeId, Role.MANAGER);
    } else if (member.isPresent()) {
      remove(member.get());
    } else if (node.isPresent()) {
      setRole(nodeId, Role.WORKER);
    } else {
      pending.remove(nodeId);
    }
  }

  private void remove(Member member) {
    String nodeId = member.nodeId();
    if (nodeId.equals(self)) {
      // A membership change needs a leader throughout, so the next leader does the removal.
      membership.transferLeadership(transferTargets());
    } else if (members.canRemove(nodeId)) {
      inFlight.add(nodeId);
      membership.remove(member, result -> removed(nodeId, result));
    }
  }

  /**
   * Returns the other members that remain managers. Without this filter, which SwarmKit lacks, two
   * demoted managers that cannot be removed would pass leadership back and forth forever.
   */
  private List<Member> transferTargets() {
    return members.members().stream()
        .filter(member -> !member.nodeId().equals(self))
        .filter(member ->
            transactor
                .view()
                .get(ObjectKind.NODE, member.nodeId())
                .filter(node -> !isDemoted(node))
                .isPresent())
        .toList();
  }

  private void removed(String nodeId, Result result) {
    inFlight.remove(nodeId);
    switch (result) {
      case Result.Rejected rejected -> pending.add(nodeId);
      case Result.Changed changed -> {
        if (transactor.view().get(ObjectKind.NODE, nodeId).filter(this::isDemoted).isPresent()) {
          setRole(nodeId, Role.WORKER);
        } else {
          reconcile(nodeId);
        }
      }
    }
  }

  private boolean isDemoted(Node node) {
    return node.getSpec().getDesiredRole() == Role.WORKER;
  }

  private void setRole(String nodeId, Role role) {
    inFlight.add(nodeId);
    transactor.submit(
        "role manager: make " + nodeId + " a " + (role == Role.MANAGER ? "manager" : "worker"),
        tx ->
            tx.get(ObjectKind.NODE, nodeId)
                .filter(node -> node.getSpec().getDesiredRole() == role)
                .ifPresent(
                    node -> tx.update(ObjectKind.NODE, node.toBuilder().setRole(role).build())),
        outcome -> roleSet(nodeId, outcome));
  }

  private void roleSet(String nodeId, Outcome outcome) {
    inFlight.remove(nodeId);
    // The desired role may have changed in the meantime. Failures are retried by the timer.
    if (outcome instanceof Outcome.Committed) {
      reconcile(nodeId);
    }
  }

  @Override
  public long quietUntilNanos() {
    return Long.MAX_VALUE;
  }
}
