package dev.swarmsim.simulator.report;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.scheduler.model.Config;
import dev.swarmsim.scheduler.model.Secret;
import dev.swarmsim.simulator.check.ControlCall;
import dev.swarmsim.simulator.check.MemberStart;
import dev.swarmsim.simulator.check.MemberStep;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import dev.swarmsim.simulator.kube.plane.PlaneListener;
import dev.swarmsim.simulator.run.ClusterLook;
import dev.swarmsim.simulator.run.DockerEnd;
import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.FaultEnded;
import dev.swarmsim.simulator.run.KubeLook;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.Quorum;
import dev.swarmsim.simulator.run.QuorumTracker;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.StageLook;
import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.scenario.SiteFault;
import dev.swarmsim.simulator.scenario.commandline.Passwords;
import dev.swarmsim.simulator.text.json.Json;
import dev.swarmsim.simulator.text.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;

/**
 * Observer that records what the diagram draws, for {@code web/model/recording.js}. Its memory is
 * bounded, and it can be attached to a world at any time. Confined to the world's thread.
 */
public final class DiagramRecorder implements Observer, KubeLook.Viewer {
  private static final long DEFAULT_MAX_BYTES = 3L << 20;
  private static final int DEFAULT_MAX_OUTPUT_LENGTH = 4_000;
  static final int MAX_LINE_LENGTH = 500;

  /** The id of a {@link SiteFault} that is not recorded, so that a learner can search for it. */
  private static final String HIDDEN = "hidden";

  private final DiagramRows rows;
  private final DiagramMembers members;

  private final DiagramWorkloads workloads;
  private final DiagramCommands commands;
  private final DiagramFaults faults;
  private ClusterLook look;
  private DiagramStore store;
  private DiagramMachines machines;
  private DiagramLogs logs;
  private DiagramVisitors visitors;
  private QuorumTracker tracker;
  private long lines;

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

  /** Receives changes of state rows. */
  @FunctionalInterface
  public interface StateListener {
    /**
     * Called for each change.
     *
     * @param value parsed JSON; null if the key is removed
     */
    void changed(long micros, String kind, String key, Object value);
  }

  /** Passes on the state rows of some kinds: those that hold now, and then each change. */
  public void listen(List<String> kinds, StateListener listener) {
    rows.listen(kinds, listener);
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

  private void pollIfDue(long timeNanos) {
    if (machines.isPollDue(timeNanos)) {
      pollMachines();
    } else if (machines.hasUnreadDue(timeNanos)) {
      rows.advanceTo(timeNanos);
      machines.readUnread();
      workloads.flush();
    }
    if (visitors.isDue(timeNanos)) {
      rows.advanceTo(timeNanos);
      visitors.poll();
    }
  }

  private void pollMachines() {
    rows.advanceTo(look.nowNanos());
    machines.poll();
    if (tracker.poll()) {
      members.write(tracker.quorum());
    }
    members.removeStopped(look);
    store.poll();
    workloads.flush();
  }

  @Override
  public void attached(StageLook world) {
    attach(world, () -> new DiagramObjects(rows, workloads, members, world));
    world.listenToContainers(
        (service, by) -> {
          machines.containersChanged();
          visitors.unsettle();
        });
  }

  @Override
  public void attached(KubeLook world) {
    attach(world, () -> new DiagramKubernetes(rows, workloads, world.software()));
    world.software().events().listen(new ControlPlane((DiagramKubernetes) store));
  }

  /** Receives what only Kubernetes reports. */
  private final class ControlPlane implements PlaneListener {
    private final DiagramKubernetes objects;

    ControlPlane(DiagramKubernetes objects) {
      this.objects = objects;
    }

    @Override
    public void committed(CommittedChange change) {
      rows.advanceTo(change.timeNanos());
      if (objects.changed(change)) {
        visitors.unsettle();
      }
      if (change.kind() == ApiKind.POD && !Pods.node(change.object()).isEmpty()) {
        machines.reported(Pods.node(change.object()));
      } else if (change.kind() == ApiKind.LEASE
          && !change
              .before()
              .text("spec.holderIdentity")
              .equals(change.after().text("spec.holderIdentity"))) {
        machines.pollSoon();
      }
      workloads.flush();
    }

    /** Only clients outside the cluster name a field manager. */
    @Override
    public Optional<Consumer<ApiResult>> began(String node, ApiRequest request) {
      if (request.isRead()
          || request.option("fieldManager").isEmpty()
          || !request.option("dryRun").isEmpty()) {
        return Optional.empty();
      }
      var change =
          new DiagramCommands.Change(
              node,
              "%s %s %s"
                  .formatted(
                      word(request.verb()),
                      request.kind().kind().toLowerCase(Locale.ROOT),
                      request.name())
                  .strip(),
              look.nowNanos());
      return Optional.of(
          result -> {
            rows.advanceTo(look.nowNanos());
            // A message about an invalid object may quote a secret value.
            commands.answered(
                change,
                look.nowNanos(),
                Optional.of(
                        result.isServerError() ? result.message() : result.body().text("reason"))
                    .filter(error -> !result.succeeded()));
          });
    }
  }

  /** Returns the writer of Kubernetes' objects; empty for a swarm. */
  Optional<DiagramKubernetes> kubernetes() {
    return store instanceof DiagramKubernetes objects ? Optional.of(objects) : Optional.empty();
  }

  private void attach(ClusterLook world, Supplier<DiagramStore> stored) {
    look = world;
    rows.advanceTo(look.nowNanos());
    machines = new DiagramMachines(rows, look, workloads);
    store = stored.get();
    logs = new DiagramLogs(rows, store);
    visitors = new DiagramVisitors(rows, look, store, machines);
    tracker = new QuorumTracker(look);
    machines.changed(look.machines());
    members.write(tracker.quorum());
    for (String node : look.names()) {
      look.member(node).ifPresent(raft -> update(node, look.group(node), raft));
    }
    poll();
  }

  private void update(String node, String group, RaftNode raft) {
    members.update(look.nowNanos(), node, group, raft);
    logs.update(node, members.group(node), raft.log());
  }

  @Override
  public void started(MemberStart start) {
    tracker.started(start);
  }

  @Override
  public void recorded(
      long number, long timeNanos, String node, String what, long detail, long hash) {
    pollIfDue(timeNanos);
  }

  @Override
  public void stepped(MemberStep step) {
    rows.advanceTo(step.timeNanos());
    update(step.node(), step.group(), step.raft());
    if (tracker.stepped(step)) {
      members.write(tracker.quorum());
    }
    if (step.roleChange().isPresent()) {
      kubernetes().ifPresent(DiagramKubernetes::poll);
    }
    members.writeMessages(step);
    for (Effect effect : step.effects()) {
      if (effect instanceof Effect.Send send) {
        members.vote(send).ifPresent(text -> line("vote", step.node(), text));
      }
    }
  }

  @Override
  public void committed(StoreCommit commit) {
    rows.advanceTo(commit.timeNanos());
    ((DiagramObjects) store)
        .committed(commit, members.group(commit.node()))
        .forEach(machines::reported);
    workloads.flush();
    // A busy client of configs or secrets changes no route.
    if (!commit.events().stream()
        .allMatch(event -> event.object() instanceof Config || event.object() instanceof Secret)) {
      visitors.unsettle();
    }
  }

  @Override
  public void controlled(ControlCall call) {
    rows.advanceTo(call.answeredNanos());
    commands.controlled(call);
  }

  @Override
  public void dockerEnded(DockerEnd end) {
    rows.advanceTo(end.endNanos());
    commands.ended(end);
  }

  @Override
  public void faultBegan(FaultBegan fault) {
    rows.advanceTo(fault.timeNanos());
    boolean hidden = fault.action() instanceof SiteFault && fault.id().equals(HIDDEN);
    hiddenAtNanos = hidden ? OptionalLong.of(fault.timeNanos()) : OptionalLong.empty();
    if (!hidden) {
      faults.began(fault);
    }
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
    kubernetes().ifPresent(objects -> objects.writeProcesses(look.names()));
    machines.changed(change);
    members.removeStopped(look);
    if (tracker.update()) {
      members.write(tracker.quorum());
    }
    workloads.flush();
    visitors.unsettle();
  }

  @Override
  public void logged(RunLogLine line) {
    rows.advanceTo(line.timeNanos());
    if (line.kind() == RunLogLine.Kind.FAULT) {
      if (hiddenAtNanos.equals(OptionalLong.of(line.timeNanos()))) {
        return;
      }
      machines.readSlowLinks();
      faults.logged(line);
    }
    if (line.kind() == RunLogLine.Kind.COMMAND
        && (line.text().startsWith("docker ") || line.text().startsWith("kubectl "))) {
      commands.started(line.timeNanos(), line.node(), line.text());
    }
    if (line.kind() != RunLogLine.Kind.OUTPUT && line.kind() != RunLogLine.Kind.LATE) {
      line(word(line.kind()), line.node(), line.text());
    }
  }

  private void line(String topic, String node, String text) {
    lines++;
    rows.event("line", node, List.of(topic, shortened(text, MAX_LINE_LENGTH)));
  }

  static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Cuts a long text, and marks the cut. */
  public static String shortened(String text, int maxLength) {
    return text.length() > maxLength ? text.substring(0, maxLength) + "..." : text;
  }
}
