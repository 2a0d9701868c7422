package dev.swarmsim.simulator.runner.diagnosis;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.run.cluster.ClusterView;
import dev.swarmsim.simulator.run.reason.FactReason;
import dev.swarmsim.simulator.run.reason.FactReason.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Tracks how the latest leader lost its leadership, which the later state no longer shows. */
final class LeaderLoss {
  private final ClusterView view;
  private final Map<MemberId, String> hosts = new TreeMap<>();

  /** Empty from the end of a leadership until the next one. */
  private String leader = "";

  private Optional<FactReason> loss = Optional.empty();

  LeaderLoss(ClusterView view) {
    this.view = view;
  }

  void started(MemberId member, String node) {
    hosts.put(member, node);
    if (node.equals(leader)) {
      lose(Kind.LEADER_STOPPED.of(node));
    }
  }

  void stepped(RaftStep step) {
    if (step.roleChange().isEmpty()) {
      return;
    }
    boolean leads = step.raft().role() == Effect.Role.LEADER;
    if (leads && !step.node().equals(leader)) {
      if (!leader.isEmpty()) {
        lose(unnoticed().orElse(Kind.LEADER_REPLACED.of(leader)));
      }
      leader = step.node();
    } else if (!leads && step.node().equals(leader)) {
      lose(stepDown(step));
    }
  }

  private FactReason stepDown(RaftStep step) {
    if (!step.raft().configuration().votes(step.raft().id())) {
      return Kind.LEADER_REPLACED.of(leader);
    } else if (step.input() instanceof Input.Received received) {
      return Kind.LEADER_DEPOSED.of(hosts.getOrDefault(received.from(), "a member"));
    }
    return Kind.LEADER_CUT_OFF.of(leader);
  }

  private void lose(FactReason reason) {
    loss = Optional.of(reason);
    leader = "";
  }

  /** Returns the latest loss; empty while the first leader leads. */
  Optional<FactReason> latest() {
    return leader.isEmpty() ? loss : unnoticed().or(() -> loss);
  }

  /** Returns a loss that no step of the leader has shown. */
  private Optional<FactReason> unnoticed() {
    List<String> live = view.liveMembers();
    Optional<RaftNode> raft = view.member(leader);
    if (raft.isEmpty() || !live.contains(leader)) {
      return Optional.of(Kind.LEADER_STOPPED.of(leader));
    }
    long reached =
        live.stream().filter(node -> node.equals(leader) || view.connected(leader, node)).count();
    boolean cutOff = reached < view.quorum(raft.get().configuration().voters().size());
    return cutOff ? Optional.of(Kind.LEADER_CUT_OFF.of(leader)) : Optional.empty();
  }
}
