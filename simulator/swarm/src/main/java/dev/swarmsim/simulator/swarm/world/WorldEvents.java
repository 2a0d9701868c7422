package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.check.AgentTalk;
import dev.swarmsim.simulator.check.Checks;
import dev.swarmsim.simulator.check.Connectivity;
import dev.swarmsim.simulator.check.ContainerAttachment;
import dev.swarmsim.simulator.check.ControlCall;
import dev.swarmsim.simulator.check.MemberOwner;
import dev.swarmsim.simulator.check.MemberStart;
import dev.swarmsim.simulator.check.MemberStep;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.machine.FaultEffect;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.InfrastructureListener;
import dev.swarmsim.simulator.machine.TraceHash;
import dev.swarmsim.simulator.machine.raft.RaftTrace;
import dev.swarmsim.simulator.swarm.world.node.DaemonListener;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Publishes the events of a world to its trace, checks, observer and log. */
final class WorldEvents implements DaemonListener, InfrastructureListener {
  private final TraceHash trace;

  private final VirtualClock clock;
  private final Checks checks;
  private final BiConsumer<String, StoreCommit> backups;
  private final RunLogWriter log;
  private long changes;
  private WorldObserver observer = new WorldObserver() {};

  WorldEvents(
      Infrastructure infrastructure, Checks checks, BiConsumer<String, StoreCommit> backups) {
    this.backups = backups;
    this.clock = infrastructure;
    this.trace = infrastructure.trace();
    this.checks = checks;
    this.log =
        new RunLogWriter((time, topic, node, text) -> observer.logged(time, topic, node, text));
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

  @Override
  public void delivered(long timeNanos, String from, String to) {
    observer.delivered(timeNanos, from, to);
  }

  @Override
  public void logged(long timeNanos, String text, boolean missed) {
    observer.logged(timeNanos, WorldObserver.Topic.FAULT, "", text);
  }

  @Override
  public void faultEnded(long timeNanos, String id, List<FaultEffect> effects) {
    observer.faultEnded(timeNanos, id, FaultEffect.describe(effects));
  }

  @Override
  public void memberStarted(MemberStart start) {
    RaftTrace.started(trace, start.timeNanos(), start.node(), start.durable());
    log.forget(start.node());
    checks.started(start);
    observer.started(start);
  }

  @Override
  public void memberOwned(MemberOwner owner) {
    checks.owned(owner);
  }

  @Override
  public void memberStepped(MemberStep step, Supplier<String> leader) {
    RaftTrace.stepped(trace, step.timeNanos(), step.node(), step.raft(), step.input());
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
    changes++;
    checks.committed(group, commit);
    backups.accept(group, commit);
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
    changes++;
    checks.worldChanged(connectivity);
    observer.machinesChanged();
  }

  /** Returns the number of commits and of changes to nodes or links so far. */
  long changes() {
    return changes;
  }

  /** Notifies the checks that quiet time was skipped, from a virtual time until now. */
  void skipped(long fromNanos) {
    checks.skipped(fromNanos, clock.nowNanos());
  }
}
