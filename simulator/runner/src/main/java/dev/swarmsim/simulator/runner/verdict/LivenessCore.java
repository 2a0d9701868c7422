package dev.swarmsim.simulator.runner.verdict;

import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.run.Observer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Selects the core for the liveness check: managers that can make progress on their own.
 *
 * <p>The core must be a quorum of the latest membership in each of its members' logs. A majority of
 * the current voters is not enough, because a membership change may be in progress. If no core
 * exists, the swarm is not expected to recover.
 */
final class LivenessCore implements Observer {
  private static final int MAX_CANDIDATES = 12;

  private final QuorumRule rule;
  // A member's log, and so its view of the membership, survives a crash.
  private final Map<String, RaftNode> members = new HashMap<>();

  LivenessCore(QuorumRule rule) {
    this.rule = rule;
  }

  @Override
  public void stepped(String group, RaftStep step) {
    if (members.get(step.node()) != step.raft()) {
      members.put(step.node(), step.raft());
    }
  }

  /**
   * Picks one of the smallest cores, uniformly at random.
   *
   * @param managers the managers with intact disks
   * @return empty if no set of them can make progress
   */
  Optional<List<String>> draw(List<String> managers, RandomGenerator random) {
    var candidates = new ArrayList<>(managers.stream().filter(members::containsKey).toList());
    for (int i = candidates.size() - 1; i > 0; i--) {
      Collections.swap(candidates, i, random.nextInt(i + 1));
    }
    int count = Math.min(MAX_CANDIDATES, candidates.size());
    for (int size = 1; size <= count; size++) {
      for (int subset = 1; subset < 1 << count; subset++) {
        if (Integer.bitCount(subset) == size) {
          List<String> core = chosen(candidates, subset);
          if (progresses(core)) {
            return Optional.of(core.stream().sorted().toList());
          }
        }
      }
    }
    return Optional.empty();
  }

  private static List<String> chosen(List<String> candidates, int subset) {
    var chosen = new ArrayList<String>();
    for (int i = 0; i < candidates.size(); i++) {
      if ((subset >> i & 1) == 1) {
        chosen.add(candidates.get(i));
      }
    }
    return chosen;
  }

  /** Returns whether these managers can make progress on their own with their current logs. */
  boolean progresses(List<String> core) {
    // A manager that has joined may not have run yet.
    List<RaftNode> known = core.stream().filter(members::containsKey).map(members::get).toList();
    List<MemberId> ids = known.stream().map(RaftNode::id).toList();
    return known.stream()
        .map(RaftNode::configuration)
        .allMatch(configuration ->
            isQuorum(configuration.voters(), ids)
                && (configuration.outgoing().isEmpty() || isQuorum(configuration.outgoing(), ids)));
  }

  private boolean isQuorum(List<Member> voters, List<MemberId> ids) {
    long present = voters.stream().filter(voter -> ids.contains(voter.id())).count();
    return !voters.isEmpty() && present >= rule.quorum(voters.size());
  }
}
