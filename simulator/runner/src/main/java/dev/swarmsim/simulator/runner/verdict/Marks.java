package dev.swarmsim.simulator.runner.verdict;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.simulator.machine.check.RaftStart;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.run.FaultInjected;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Counts coverage marks: situations that a campaign should reach, listed in {@link
 * ScenarioCatalogue#marks()}. It derives those about Raft from the members' steps, and the
 * orchestrator reports the others. They cost nothing in a run that does not count them.
 */
public final class Marks implements Observer {
  private final SortedMap<String, Long> counts = new TreeMap<>();
  private final Map<String, Effect.Role> roles = new TreeMap<>();
  private final Map<String, Long> lastIndex = new HashMap<>();
  private boolean formed;
  private Optional<String> latestCandidate = Optional.empty();
  private Consumer<String> listener = _ -> {};

  /** Returns the count of each mark that has been reached. */
  public SortedMap<String, Long> counts() {
    return Collections.unmodifiableSortedMap(counts);
  }

  /** Returns the node that has started the latest election. */
  public Optional<String> latestCandidate() {
    return latestCandidate;
  }

  /** Starts counting the marks of Raft, once the initial cluster has formed. */
  void formed() {
    formed = true;
  }

  /**
   * Reports each further mark of a cluster that has formed. This must have observed it from its
   * start.
   */
  public void reportTo(SimCluster cluster, Consumer<String> receiver) {
    formed();
    listener = receiver;
    cluster.countMarks(this::marked);
  }

  /** Forming a cluster takes an election and new members, which no scenario has caused. */
  private void markedOnceFormed(String mark) {
    if (formed) {
      marked(mark);
    }
  }

  /** A fault can keep a cluster from ever forming. */
  @Override
  public void faultInjected(FaultInjected fault) {
    formed();
  }

  void marked(String mark) {
    counts.merge(mark, 1L, Long::sum);
    listener.accept(mark);
  }

  @Override
  public void started(String group, MemberId member, RaftStart start) {
    List<Entry> entries = start.durable().entries();
    roles.put(start.node(), Effect.Role.FOLLOWER);
    lastIndex.remove(start.node());
    if (!entries.isEmpty()) {
      lastIndex.put(start.node(), entries.getLast().index());
      markedOnceFormed("manager-returns");
    }
  }

  @Override
  public void stepped(String group, RaftStep step) {
    List<Effect> effects = step.effects();
    for (int i = 0; i < effects.size(); i++) {
      switch (effects.get(i)) {
        case Effect.Send send -> {}
        case Effect.RoleChanged changed -> roleChanged(step.node(), changed.role());
        case Effect.Persist persist -> {
          persists(step.node(), persist.entries());
          // A local snapshot is triggered by a different input.
          if (persist.snapshot().isPresent() && step.input() instanceof Input.Received) {
            markedOnceFormed("snapshot-installed");
          }
        }
        case Effect.TransferEnded(var request, var outcome)
            when outcome == Effect.TransferOutcome.LEFT_OFFICE ->
            markedOnceFormed("leadership-transferred");
        case Effect.MembershipChanged changed -> markedOnceFormed("membership-changed");
        case Effect.Restore restored -> {}
        case Effect.TransferEnded ended -> {}
        case Effect.Apply apply -> {}
        case Effect.Accepted accepted -> {}
        case Effect.Refused rejected -> {}
        case Effect.ReadReady ready -> {}
      }
    }
  }

  private void roleChanged(String node, Effect.Role role) {
    Effect.Role before = roles.put(node, role);
    switch (role) {
      case LEADER -> markedOnceFormed("election");
      case CANDIDATE -> {
        latestCandidate = Optional.of(node);
        markedOnceFormed("candidate");
        if (before == Effect.Role.CANDIDATE) {
          markedOnceFormed("split-vote");
        }
      }
      case FOLLOWER -> {
        if (before == Effect.Role.LEADER) {
          markedOnceFormed("leader-steps-down");
        }
      }
      case PRE_CANDIDATE -> {}
    }
  }

  private void persists(String node, List<Entry> entries) {
    if (!entries.isEmpty()) {
      Long last = lastIndex.put(node, entries.getLast().index());
      if (last != null && entries.getFirst().index() <= last) {
        markedOnceFormed("log-truncated");
      }
    }
  }
}
