package dev.swarmsim.cli.report;

import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.machine.check.RaftStart;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.FaultEnded;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.run.WorldChange.MachineState;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Prints a run as a table with one line per change and one column per manager. A line shows every
 * manager's role after the change, and names the affected manager with its term and commits. The
 * format suits grep: {@code grep ' \* '} finds every leader.
 */
public final class ColumnLog implements Observer {
  private final ColumnTable table;
  private final Map<MemberId, String> names = new TreeMap<>();
  private WorldChange lastChange = WorldChange.NONE;
  private String commitNode = "";
  private long commitFrom;
  private long commitTo;
  private long commitNanos;

  /**
   * @param managers the names of the managers at the start; later managers get a column when they
   *     first take part
   * @param lines receives the formatted lines
   */
  public ColumnLog(
      OrchestratorProfile orchestrator,
      List<String> managers,
      Paint paint,
      Consumer<String> lines) {
    this.table = new ColumnTable(managers, paint, lines);
    table.legend(orchestrator);
  }

  /** Prints any buffered commits. */
  public void end() {
    flushCommits();
  }

  @Override
  public void started(String group, MemberId member, RaftStart start) {
    flushCommits();
    table.role(start.node(), 'F', start.durable().hardState().term());
    table.line(start.timeNanos(), '+', start.node(), "starts");
  }

  @Override
  public void stepped(String group, RaftStep step) {
    names.putIfAbsent(step.raft().id(), step.node());
    for (Effect effect : step.effects()) {
      if (effect instanceof Effect.RoleChanged changed) {
        roleChanged(step, changed);
      }
    }
  }

  private void roleChanged(RaftStep step, Effect.RoleChanged changed) {
    flushCommits();
    boolean led = table.role(step.node()) == 'L';
    table.role(step.node(), sign(changed.role()), changed.term());
    switch (changed.role()) {
      case LEADER -> table.line(step.timeNanos(), '*', step.node(), log(step.raft()));
      case CANDIDATE, PRE_CANDIDATE ->
          table.line(step.timeNanos(), '?', step.node(), log(step.raft()));
      case FOLLOWER ->
          table.line(
              step.timeNanos(),
              led ? '-' : '>',
              step.node(),
              changed.leader().map(leader -> "follows " + name(leader)).orElse(""));
    }
  }

  private String name(MemberId member) {
    return names.getOrDefault(member, member.toString());
  }

  private static String log(RaftNode raft) {
    return "log to " + raft.log().lastIndex();
  }

  private static char sign(Effect.Role role) {
    return switch (role) {
      case LEADER -> 'L';
      case FOLLOWER -> 'F';
      case CANDIDATE -> 'C';
      case PRE_CANDIDATE -> 'P';
    };
  }

  @Override
  public void committed(long timeNanos, String node, long index) {
    boolean continues = node.equals(commitNode) && index > commitTo;
    if (!continues) {
      flushCommits();
      commitNode = node;
      commitFrom = index;
    }
    commitTo = index;
    commitNanos = timeNanos;
  }

  /** Prints consecutive commits as one line. */
  private void flushCommits() {
    if (!commitNode.isEmpty()) {
      String range = commitFrom == commitTo ? "" + commitTo : commitFrom + ".." + commitTo;
      table.line(commitNanos, 'c', commitNode, range);
      commitNode = "";
    }
  }

  @Override
  public void worldChanged(WorldChange change) {
    flushCommits();
    var before = new TreeMap<String, MachineState>();
    for (String node : change.changedSince(lastChange)) {
      before.put(node, table.setMachineState(node, change.machines().get(node)));
    }
    lastChange = change;
    before.forEach(
        (node, state) -> machine(change.timeNanos(), node, state, change.machines().get(node)));
  }

  private void machine(long timeNanos, String node, MachineState before, MachineState state) {
    if (before == state) {
      return;
    }
    switch (state) {
      case UP -> {
        if (before == MachineState.PAUSED) {
          table.line(timeNanos, '+', node, "resumes");
        }
      }
      case PAUSED -> table.line(timeNanos, 'x', node, "is paused");
      case WITHOUT_ENGINE -> table.line(timeNanos, 'x', node, "daemon is down");
      case OFF -> table.line(timeNanos, 'x', node, "is powered off");
    }
  }

  @Override
  public void faultBegan(FaultBegan fault) {
    flushCommits();
    if (fault.action() instanceof Action.Command docker) {
      table.line(fault.timeNanos(), '$', docker.on().names().getFirst(), docker.toString());
    } else {
      table.line(fault.timeNanos(), '!', "", fault.action().toString());
    }
  }

  @Override
  public void faultEnded(FaultEnded fault) {
    flushCommits();
    String effect = fault.effect().isEmpty() ? "had no effect" : fault.effect();
    table.line(fault.timeNanos(), '!', "", fault.id() + " ended: " + effect);
  }

  @Override
  public void logged(RunLogLine line) {
    if (line.kind() == RunLogLine.Kind.CHECK) {
      flushCommits();
      table.line(line.timeNanos(), '#', "", line.text());
    }
  }
}
