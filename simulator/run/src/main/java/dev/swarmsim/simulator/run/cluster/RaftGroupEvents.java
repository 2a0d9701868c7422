package dev.swarmsim.simulator.run.cluster;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.simulator.machine.check.RaftStart;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.machine.raft.RoleLog;
import dev.swarmsim.simulator.run.RunLogLine;

/** Reports the starts and steps of one Raft group, and logs the changes of its members' roles. */
public final class RaftGroupEvents {
  private final ClusterEvents events;
  private final String group;
  private final RoleLog roles = new RoleLog();

  /** Creates the reporter for a group; see {@link ClusterView#group}. */
  public RaftGroupEvents(ClusterEvents events, String group) {
    this.events = events;
    this.group = group;
  }

  public void started(RaftStart start, MemberId member) {
    roles.forget(start.node());
    events.started(group, member, start);
  }

  public void stepped(RaftStep step) {
    if (events.isObserved()) {
      events.stepped(group, step);
      step.roleChange()
          .flatMap(changed -> roles.changed(step.node(), changed, leader(step, changed)))
          .ifPresent(text ->
              events.log(
                  new RunLogLine(step.timeNanos(), RunLogLine.Kind.RAFT, step.node(), text)));
    }
  }

  private static String leader(RaftStep step, Effect.RoleChanged changed) {
    return changed
        .leader()
        .flatMap(step.raft().configuration()::member)
        .map(Member::name)
        .orElse("");
  }
}
