package dev.swarmsim.simulator.report;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.simulator.check.MemberStep;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.StageLook;
import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.text.json.Json;
import dev.swarmsim.simulator.text.json.JsonObject;
import java.util.List;
import java.util.Locale;

/**
 * Observer that records what the diagram draws, for {@code stage/recording.js}. Its memory is
 * bounded, and it can be attached to a world at any time. Confined to the world's thread.
 */
public final class DiagramRecorder implements Observer {
  private static final long DEFAULT_MAX_BYTES = 3L << 20;
  private static final int MAX_LINE_LENGTH = 500;

  private final DiagramRows rows;
  private final DiagramMembers members;
  private final DiagramObjects objects;
  private final boolean recordsMessages;
  private StageLook look;
  private DiagramMachines machines;
  private long lines;

  /**
   * Creates a recorder that keeps about 3 MiB, plus 1 KiB for each node, task and container.
   *
   * @param beganNanos the virtual time that is shown as 0
   */
  public DiagramRecorder(long beganNanos) {
    this(beganNanos, DEFAULT_MAX_BYTES, true);
  }

  DiagramRecorder(long beganNanos, long maxBytes, boolean recordsMessages) {
    this.rows = new DiagramRows(beganNanos, maxBytes);
    this.members = new DiagramMembers(rows);
    this.objects = new DiagramObjects(rows);
    this.recordsMessages = recordsMessages;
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
      if (machines.isPollDue(look.nowNanos())) {
        poll();
      }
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

  /** Reads the containers now. Otherwise, changes that no node reports appear at the next poll. */
  public void poll() {
    rows.advanceTo(look.nowNanos());
    machines.poll();
    members.removeStopped(look);
    if (!members.exists(objects.group())) {
      members
          .newest()
          .ifPresent(node -> objects.load(look.objects(node).orElseThrow(), members.group(node)));
    }
  }

  @Override
  public void attached(StageLook world) {
    look = world;
    rows.advanceTo(look.nowNanos());
    machines = new DiagramMachines(rows, look);
    machines.changed(look.machines());
    for (String node : look.names()) {
      look.member(node)
          .ifPresent(
              raft ->
                  members.update(
                      look.nowNanos(), node, look.raft(node).orElseThrow().group(), raft));
    }
    poll();
  }

  @Override
  public void recorded(
      long number, long timeNanos, String node, String what, long detail, long hash) {
    if (machines.isPollDue(timeNanos)) {
      poll();
    }
  }

  @Override
  public void stepped(MemberStep step) {
    rows.advanceTo(step.timeNanos());
    members.update(step.timeNanos(), step.node(), step.group(), step.raft());
    if (recordsMessages) {
      members.writeMessages(step);
    }
    for (Effect effect : step.effects()) {
      if (effect instanceof Effect.Send send) {
        members.vote(send).ifPresent(text -> line("vote", step.node(), text));
      }
    }
  }

  @Override
  public void committed(StoreCommit commit) {
    rows.advanceTo(commit.timeNanos());
    objects.committed(commit, members.group(commit.node())).forEach(machines::reported);
  }

  @Override
  public void worldChanged(WorldChange change) {
    rows.advanceTo(change.timeNanos());
    machines.changed(change);
    members.removeStopped(look);
  }

  @Override
  public void logged(RunLogLine line) {
    rows.advanceTo(line.timeNanos());
    if (line.kind() == RunLogLine.Kind.FAULT) {
      machines.readSlowLinks();
    }
    if (line.kind() != RunLogLine.Kind.OUTPUT && line.kind() != RunLogLine.Kind.LATE) {
      line(word(line.kind()), line.node(), line.text());
    }
  }

  private void line(String topic, String node, String text) {
    lines++;
    rows.event(
        "line",
        node,
        List.of(
            topic,
            text.length() > MAX_LINE_LENGTH ? text.substring(0, MAX_LINE_LENGTH) + "..." : text));
  }

  static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
