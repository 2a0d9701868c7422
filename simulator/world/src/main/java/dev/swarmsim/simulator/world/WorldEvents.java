package dev.swarmsim.simulator.world;

import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.check.AgentTalk;
import dev.swarmsim.simulator.check.Checks;
import dev.swarmsim.simulator.check.Connectivity;
import dev.swarmsim.simulator.check.ContainerAttachment;
import dev.swarmsim.simulator.check.ControlCall;
import dev.swarmsim.simulator.check.MemberStart;
import dev.swarmsim.simulator.check.MemberStep;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.time.VirtualClock;
import dev.swarmsim.simulator.world.node.DaemonListener;
import java.util.Optional;
import java.util.function.Supplier;

/** Publishes the events of a world to its trace, checks, observer and log. */
final class WorldEvents implements DaemonListener {
  private final Trace trace = new Trace();

  private final VirtualClock clock;
  private final Checks checks;
  private final RunLogWriter log;
  private WorldObserver observer = new WorldObserver() {};

  WorldEvents(VirtualClock clock, Checks checks) {
    this.clock = clock;
    this.checks = checks;
    this.log =
        new RunLogWriter((time, topic, node, text) -> observer.logged(time, topic, node, text));
  }

  Trace trace() {
    return trace;
  }

  /** Replaces the observer. */
  void observedBy(WorldObserver next) {
    observer = next;
  }

  WorldObserver observer() {
    return observer;
  }

  RunLogWriter log() {
    return log;
  }

  /**
   * Records the delivery of a message batch. Its size is left out, so that the direct wire, which
   * has no bytes, produces the same trace.
   */
  void delivered(long timeNanos, String from, String to) {
    trace.record(timeNanos, to, from, 0);
    observer.delivered(timeNanos, from, to);
  }

  @Override
  public void memberStarted(MemberStart start) {
    trace.record(start.timeNanos(), start.node(), "starts", start.durable().entries().size());
    checks.started(start);
    observer.started(start);
  }

  @Override
  public void memberStepped(MemberStep step, Supplier<String> leader) {
    RaftNode raft = step.raft();
    trace.record(
        step.timeNanos(),
        step.node(),
        RaftTraceWords.of(step.input()),
        raft.term() * 31 + raft.log().lastIndex());
    checks.stepped(step);
    observer.stepped(step);
    if (step.roleChange().isPresent()) {
      log.roleChanged(step.timeNanos(), step.node(), step.roleChange().get(), leader.get());
    }
  }

  @Override
  public void memberSynced(String group, String node, long number) {
    checks.synced(group, node, number);
  }

  @Override
  public void committed(String group, StoreCommit commit) {
    trace.record(commit.timeNanos(), commit.node(), "commits", commit.index());
    checks.committed(group, commit);
    observer.committed(commit);
    log.committed(commit.timeNanos(), commit.events(), commit.store());
  }

  @Override
  public void controlled(ControlCall call, boolean sameGroup) {
    if (sameGroup) {
      checks.controlled(call);
    }
    observer.controlled(call);
  }

  @Override
  public void talked(AgentTalk talk) {
    checks.talked(talk);
  }

  @Override
  public void attached(ContainerAttachment attachment) {
    checks.attached(attachment);
  }

  @Override
  public void leaderChanged(String node, Optional<String> leaderAddress) {
    trace.record(clock.nowNanos(), node, "leader", leaderAddress.map(String::hashCode).orElse(0));
  }

  /** Notifies the checks and the observer that nodes or links changed. */
  void changed(Connectivity connectivity) {
    checks.worldChanged(connectivity);
    observer.machinesChanged();
  }
}
