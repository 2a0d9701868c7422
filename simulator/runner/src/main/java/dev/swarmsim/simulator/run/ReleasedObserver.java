package dev.swarmsim.simulator.run;

import dev.swarmsim.raft.MemberId;
import dev.swarmsim.simulator.check.ControlCall;
import dev.swarmsim.simulator.check.MemberStart;
import dev.swarmsim.simulator.check.MemberStep;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.check.SwarmObserver;
import dev.swarmsim.simulator.cluster.ClusterObserver;
import dev.swarmsim.simulator.cluster.CommandEnd;
import dev.swarmsim.simulator.cluster.CostlyEvent;
import dev.swarmsim.simulator.cluster.EngineClient;
import dev.swarmsim.simulator.cluster.SimCluster;
import dev.swarmsim.simulator.history.ClientOperation;
import dev.swarmsim.simulator.machine.check.RaftStart;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.swarm.SwarmCluster;

/** Passes the events of a cluster to an {@link Observer}. */
record ReleasedObserver(Observer observer) implements ClusterObserver {
  @Override
  public boolean onlyRecords() {
    return observer.onlyRecords();
  }

  @Override
  public boolean reads(CostlyEvent event) {
    return event.isOverriddenBy(observer.getClass());
  }

  @Override
  public void attached(SimCluster cluster) {
    if (cluster instanceof SwarmCluster swarm) {
      swarm.watchedBy(
          new SwarmObserver() {
            @Override
            public void committed(StoreCommit commit) {
              observer.committed(commit);
            }

            @Override
            public void controlled(ControlCall call) {
              observer.controlled(call);
            }
          });
      observer.attached(new StageLook(swarm.world(), 0));
    }
  }

  @Override
  public void started(String group, MemberId member, RaftStart start) {
    observer.started(
        new MemberStart(start.timeNanos(), start.node(), member, group, start.durable()));
  }

  @Override
  public void stepped(String group, RaftStep step) {
    observer.stepped(
        new MemberStep(
            step.timeNanos(),
            step.node(),
            group,
            step.raft(),
            step.input(),
            step.effects(),
            step.roleChange()));
  }

  @Override
  public void commandEnded(CommandEnd end) {
    String line = end.program().equals(EngineClient.NAME) ? end.arguments() : end.line();
    observer.dockerEnded(
        new DockerEnd(
            end.startNanos(), end.endNanos(), end.node(), line, end.exitCode(), end.output()));
  }

  @Override
  public void recorded(
      long number, long timeNanos, String node, String what, long detail, long hash) {
    observer.recorded(number, timeNanos, node, what, detail, hash);
  }

  @Override
  public void delivered(long timeNanos, String from, String to) {
    observer.delivered(timeNanos, from, to);
  }

  @Override
  public void worldChanged(WorldChange change) {
    observer.worldChanged(change);
  }

  @Override
  public void faultBegan(FaultBegan fault) {
    observer.faultBegan(fault);
  }

  @Override
  public void faultEnded(FaultEnded fault) {
    observer.faultEnded(fault);
  }

  @Override
  public void fileRead(String path, String text) {
    observer.fileRead(path, text);
  }

  @Override
  public void clientEnded(ClientOperation operation) {
    observer.clientEnded(operation);
  }

  @Override
  public void logged(RunLogLine line) {
    observer.logged(line);
  }
}
