package dev.swarmsim.simulator.report;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.machine.check.RaftStart;
import dev.swarmsim.simulator.machine.check.RaftStep;
import dev.swarmsim.simulator.run.CommandEnd;
import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.FaultEnded;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.run.cluster.ClusterView;
import dev.swarmsim.simulator.run.cluster.NodeStates;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.diagram.DiagramCanvas;
import dev.swarmsim.simulator.run.diagram.DiagramRows;
import dev.swarmsim.simulator.run.diagram.DiagramWorkloads;
import dev.swarmsim.simulator.run.diagram.ObjectDrawing;
import dev.swarmsim.simulator.run.explainer.QuorumTracker;
import dev.swarmsim.simulator.run.quorum.Quorum;
import dev.swarmsim.simulator.run.reason.FactReason;
import dev.swarmsim.simulator.scenario.SiteFault;
import dev.swarmsim.simulator.scenario.commandline.Passwords;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ObjIntConsumer;

/**
 * Observer that records what the diagram draws, for {@code web/model/recording.js}. Its memory is
 * bounded, and it can be attached to a world at any time. Confined to the world's thread.
 */
public final class DiagramRecorder implements Observer {
  private static final long DEFAULT_MAX_BYTES = 3L << 20;
  private static final int DEFAULT_MAX_OUTPUT_LENGTH = 4_000;

  /** The id of a {@link SiteFault} that is not recorded, so that a learner can search for it. */
  private static final String HIDDEN = "hidden";

  private final DiagramRows rows;
  private final DiagramMembers members;

  private final DiagramWorkloads workloads;
  private final DiagramCommands commands;
  private final DiagramFaults faults;
  private SimCluster cluster;
  private ClusterView look;
  private ObjectDrawing store = ObjectDrawing.NONE;
  private DiagramMachines machines;
  private DiagramLogs logs;
  private DiagramVisitors visitors;
  private QuorumTracker tracker;
  private Optional<FactReason> blocked = Optional.empty();
  private long lines;
  private boolean hasUnreadContainers;
  private boolean hidesErrors;
  private boolean keepsScripts;

  /** The time of a hidden fault, until another step begins. Its log lines are left out too. */
  private OptionalLong hiddenAtNanos = OptionalLong.empty();

  /**
   * Creates a recorder that keeps about 3 MiB, plus 1 KiB for each node, task and container.
   *
   * @param beganNanos the virtual time that is shown as 0
   */
  public DiagramRecorder(long beganNanos) {
    this(beganNanos, DEFAULT_MAX_BYTES, DEFAULT_MAX_OUTPUT_LENGTH);
  }

  DiagramRecorder(long beganNanos, long maxBytes, int maxOutputLength) {
    this.rows = new DiagramRows(beganNanos, maxBytes);
    this.members = new DiagramMembers(rows);
    this.workloads = new DiagramWorkloads(rows);

    this.commands = new DiagramCommands(rows, maxOutputLength);
    this.faults = new DiagramFaults(rows);
  }

  /** Passes on the state rows of some kinds: those that hold now, and then each change. */
  public void listen(List<String> kinds, DiagramRows.StateListener listener) {
    rows.listen(kinds, listener);
  }

  /** Leaves out the rejected requests of clients, since an error may quote a value. */
  public void hideRejections() {
    hidesErrors = true;
  }

  /** Adds the whole text to the commands of steps, for the terminal of a page. */
  public void keepScripts() {
    keepsScripts = true;
  }

  /** Lets the recording begin now, with the present state. */
  public void forgetPast() {
    poll();
    rows.forgetPast();
  }

  ObjectDrawing objects() {
    return store;
  }

  DiagramRows rows() {
    return rows;
  }

  /** Returns the recording up to now as JSON, which is safe inside a script element. */
  public String json() {
    return Json.escaped(after(0).build());
  }

  /**
   * Returns the part of the recording that a reader lacks.
   *
   * @param last the field {@code last} of the previous part; 0 for everything
   */
  public JsonObject after(long last) {
    if (look != null) {
      rows.advanceTo(look.nowNanos());
      // A world without a swarm has no events that would start a poll.
      pollIfDue(look.nowNanos());
    }
    return rows.after(last);
  }

  /** Returns whether more than heartbeats and timers were recorded after a part. */
  public boolean changedAfter(long last) {
    return rows.lastChange() > last;
  }

  /**
   * Returns the number of log lines so far: faults, votes, and changes of roles, nodes and tasks.
   */
  public long lines() {
    return lines;
  }

  /** Returns whether the cluster is writable, or lacks only an election for that. */
  public boolean hasWorkingQuorum() {
    return quorum().isReached()
        && cluster.writeObstacle().filter(FactReason::blocksDespiteQuorum).isEmpty();
  }

  /** Returns the quorum as it is drawn. */
  public Quorum quorum() {
    return tracker.quorum();
  }

  /**
   * Records a command that is no step of a scenario, such as one typed into the page.
   *
   * @return the callback for its output and exit code
   */
  public ObjIntConsumer<String> commandStarted(String node, String line) {
    rows.advanceTo(look.nowNanos());
    DiagramCommands.Open command = commands.started(look.nowNanos(), node, Passwords.hide(line));
    return (output, exitCode) -> {
      rows.advanceTo(look.nowNanos());
      commands.ended(look.nowNanos(), command, exitCode, output);
    };
  }

  /**
   * Reads containers and routes now. Otherwise, changes that no node reports appear a little later.
   */
  public void poll() {
    pollMachines();
    visitors.poll();
  }

  /** Reads the containers if they may have changed. Each event of the trace calls it. */
  public void pollIfDue(long timeNanos) {
    if (machines.isPollDue(timeNanos)) {
      pollMachines();
    } else if (machines.hasUnreadDue(timeNanos)) {
      rows.advanceTo(timeNanos);
      machines.readUnread();
      workloads.flush();
    }
  }

  /** Without a quorum, the trace may have no event for seconds after a container has ended. */
  private boolean readContainers() {
    if (hasUnreadContainers
        && cluster.infrastructure().changes().hasCome(machines.nextPollNanos())) {
      pollMachines();
    }
    return true;
  }

  private void pollMachines() {
    rows.advanceTo(look.nowNanos());
    machines.poll();
    visitors.pollIfUnlistedChanged();
    hasUnreadContainers = false;
    writeQuorum(tracker.poll());
    machines.readDisks(tracker.quorum().voters());
    members.removeStopped(look);
    store.poll();
    workloads.flush();
  }

  @Override
  public void attached(SimCluster cluster) {
    this.cluster = cluster;
    look = cluster.view();
    rows.advanceTo(look.nowNanos());
    machines = new DiagramMachines(rows, look, cluster.facts(), workloads);
    rows.set("orchestrator", "", cluster.orchestrator().name());
    store = cluster.drawOn(new Canvas());
    logs = new DiagramLogs(rows, store, cluster.orchestrator().words());
    visitors = new DiagramVisitors(rows, cluster, machines::unlistedPorts);
    tracker = new QuorumTracker(look);
    cluster.infrastructure().queue().instants().observe(this::readContainers);
    machines.changed(look.machines());
    writeQuorum(true);
    for (String node : look.names()) {
      look.member(node).ifPresent(raft -> update(node, look.group(node), raft));
    }
    poll();
  }

  /**
   * Writes the quorum if it has changed, or if something else has begun or ceased to stop writes.
   */
  private void writeQuorum(boolean changed) {
    Optional<FactReason> now = cluster.writeObstacle().filter(FactReason::blocksDespiteQuorum);
    if (changed || !now.equals(blocked)) {
      blocked = now;
      members.write(
          tracker.quorum(), now.map(reason -> reason.clause(cluster.orchestrator().words())));
    }
  }

  private void update(String node, String group, RaftNode raft) {
    members.update(look.nowNanos(), node, group, raft);
    logs.update(node, members.group(node), raft.log());
  }

  @Override
  public void started(String group, MemberId member, RaftStart start) {
    tracker.started(start);
  }

  @Override
  public void recorded(
      long number, long timeNanos, String node, String what, long detail, long hash) {
    pollIfDue(timeNanos);
  }

  @Override
  public void stepped(String group, RaftStep step) {
    rows.advanceTo(step.timeNanos());
    update(step.node(), group, step.raft());
    if (tracker.stepped(group, step)) {
      writeQuorum(true);
    }
    if (step.roleChange().isPresent()) {
      store.roleChanged();
    }
    members.writeMessages(step);
    for (Effect effect : step.effects()) {
      if (effect instanceof Effect.Send send) {
        members.vote(send).ifPresent(text -> line("vote", step.node(), text));
      }
    }
  }

  @Override
  public void commandEnded(CommandEnd end) {
    rows.advanceTo(end.endNanos());
    commands.ended(end);
  }

  @Override
  public void faultBegan(FaultBegan fault) {
    rows.advanceTo(fault.timeNanos());
    boolean hidden =
        fault.action() instanceof SiteFault && (fault.id().equals(HIDDEN) || isHiddenCause(fault));
    hiddenAtNanos = hidden ? OptionalLong.of(fault.timeNanos()) : OptionalLong.empty();
    if (!hidden) {
      faults.began(fault);
    }
  }

  private boolean isHiddenCause(FaultBegan fault) {
    return cluster
        .setup()
        .scenario()
        .exercise()
        .filter(task -> !task.cause().isEmpty() && fault.timeNanos() < task.startNanos())
        .isPresent();
  }

  @Override
  public void faultEnded(FaultEnded fault) {
    rows.advanceTo(fault.timeNanos());
    faults.ended(fault);
  }

  @Override
  public void worldChanged(WorldChange change) {
    rows.advanceTo(change.timeNanos());
    faults.changed(change);
    store.machinesChanged();
    machines.changed(change);
    members.removeStopped(look);
    writeQuorum(tracker.update());
    workloads.flush();
  }

  @Override
  public void logged(RunLogLine line) {
    rows.advanceTo(line.timeNanos());
    if (line.kind() == RunLogLine.Kind.FAULT) {
      if (hiddenAtNanos.equals(OptionalLong.of(line.timeNanos()))) {
        return;
      }
      machines.readSlowLinks();
      machines.readDisks(tracker.quorum().voters());
      writeQuorum(false);
      faults.logged(line);
    }
    if (line.kind() == RunLogLine.Kind.COMMAND && !line.node().isEmpty()) {
      commands.started(
          line.timeNanos(), line.node(), line.text().replaceFirst("^shell ", ""), keepsScripts);
    }
    if (line.kind() != RunLogLine.Kind.OUTPUT && line.kind() != RunLogLine.Kind.LATE) {
      line(NodeStates.word(line.kind()), line.node(), line.text());
    }
  }

  private void line(String topic, String node, String text) {
    lines++;
    rows.event(
        "line", node, List.of(topic, DiagramRows.shortened(text, DiagramRows.MAX_LINE_LENGTH)));
  }

  private final class Canvas implements DiagramCanvas {
    @Override
    public DiagramRows rows() {
      return rows;
    }

    @Override
    public DiagramWorkloads workloads() {
      return workloads;
    }

    @Override
    public void unitChanged(String node) {
      machines.reported(node);
    }

    @Override
    public void containersChanged() {
      machines.containersChanged();
      hasUnreadContainers = true;
    }

    @Override
    public void pollSoon() {
      machines.pollSoon();
    }

    @Override
    public void answered(String node, String words, long calledNanos, Optional<String> error) {
      if (error.isEmpty() || !hidesErrors) {
        rows.advanceTo(look.nowNanos());
        commands.answered(
            new DiagramCommands.Change(node, words, calledNanos), look.nowNanos(), error);
      }
    }

    @Override
    public long groupOf(String node) {
      return members.group(node);
    }

    @Override
    public boolean hasGroup(long group) {
      return members.exists(group);
    }

    @Override
    public Optional<String> newestMember() {
      return members.newest();
    }
  }
}
