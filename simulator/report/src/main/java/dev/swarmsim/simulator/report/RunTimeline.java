package dev.swarmsim.simulator.report;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.simulator.explain.ElectionHistory;
import dev.swarmsim.simulator.explain.HistoryEvent;
import dev.swarmsim.simulator.history.ClientOperation;
import dev.swarmsim.simulator.kubernetes.KubernetesComparison;
import dev.swarmsim.simulator.run.DockerEnd;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.WorldChange;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Timeline of one run as plain data, recorded by a {@link TimelineRecorder}. Times are virtual
 * nanoseconds; lists are in chronological order.
 *
 * @param beganNanos start of the run; displayed times are relative to it
 * @param nodes the machines, in the order of the scenario
 * @param changes the state of machines and links after each change
 * @param roles each change of a Raft member's role, term or leader
 * @param logs each change of a member's last index or commit index
 * @param memberships each change of a group's voters
 * @param elections every election, with its votes and their reasons
 * @param messages every Raft message
 * @param messagesToNanos when the message limit was reached; empty if all messages were recorded
 * @param bands the faults
 * @param commands the docker commands that ended
 * @param requests requests from outside the simulation
 * @param operations operations of simulated clients
 * @param services the history of each service
 * @param tasks the history of each task
 * @param logLines the run's log
 * @param diagram the {@link DiagramRecorder}'s JSON, without the messages
 * @param kubernetes what Kubernetes would have done
 */
public record RunTimeline(
    long beganNanos,
    List<Machine> nodes,
    List<WorldChange> changes,
    List<RoleChange> roles,
    List<LogState> logs,
    List<Membership> memberships,
    List<ElectionHistory> elections,
    List<SentMessage> messages,
    OptionalLong messagesToNanos,
    List<Band> bands,
    List<DockerEnd> commands,
    List<Request> requests,
    List<ClientOperation> operations,
    List<ServiceStrip> services,
    List<TaskStrip> tasks,
    List<RunLogLine> logLines,
    String diagram,
    KubernetesComparison kubernetes) {
  public RunTimeline {
    nodes = List.copyOf(nodes);
    changes = List.copyOf(changes);
    roles = List.copyOf(roles);
    logs = List.copyOf(logs);
    memberships = List.copyOf(memberships);
    elections = List.copyOf(elections);
    messages = List.copyOf(messages);
    bands = List.copyOf(bands);
    commands = List.copyOf(commands);
    requests = List.copyOf(requests);
    operations = List.copyOf(operations);
    services = List.copyOf(services);
    tasks = List.copyOf(tasks);
    logLines = List.copyOf(logLines);
  }

  /**
   * A machine.
   *
   * @param name its host name
   * @param manager whether it was a manager at the start
   * @param labels its node labels, as {@code zone=a, disk=ssd}; empty for none
   */
  public record Machine(String name, boolean manager, String labels) {}

  /**
   * A change of a member's role, term or leader.
   *
   * @param leader the host name of the leader it knew; empty for none
   */
  public record RoleChange(
      long timeNanos, String node, Effect.Role role, long term, String leader) {}

  /**
   * A change of a member's last index or commit index.
   *
   * @param commit the highest index it knew to be committed
   * @param last the index of its last entry
   */
  public record LogState(long timeNanos, String node, long commit, long last) {}

  /**
   * A change of a Raft group's voters.
   *
   * @param group names the Raft group; a forced new cluster is a new group
   * @param voters their host names
   * @param quorum the number of votes that the scenario's quorum rule requires
   */
  public record Membership(long timeNanos, String group, List<String> voters, int quorum) {
    public Membership {
      voters = List.copyOf(voters);
    }
  }

  /**
   * A Raft message between two members.
   *
   * @param sentNanos when its sender decided to send it; it may have waited for the disk
   * @param arrivedNanos when the receiver processed it; empty if it never did
   * @param from the sender's host name
   * @param to the receiver's host name
   * @param kind the message type
   * @param term the term it carried
   * @param first a number that depends on the kind, see {@link RaftMessageKind}
   * @param second the second such number
   */
  public record SentMessage(
      long sentNanos,
      OptionalLong arrivedNanos,
      String from,
      String to,
      RaftMessageKind kind,
      long term,
      long first,
      long second) {}

  /**
   * The time span of a fault or other step.
   *
   * @param toNanos when it was over; empty if it lasted to the end
   * @param id the step's own id, or {@code step 3}
   * @param text its description in the log
   * @param nodes the targeted machines
   * @param effect its effects, one per line
   * @param lasting false if it is instantaneous
   */
  public record Band(
      long fromNanos,
      OptionalLong toNanos,
      String id,
      String text,
      List<String> nodes,
      List<String> effect,
      boolean lasting) {
    public Band {
      nodes = List.copyOf(nodes);
      effect = List.copyOf(effect);
    }
  }

  /**
   * A request to an Engine's API or to a published port.
   *
   * @param responseNanos time of the response; empty if there was none
   * @param node host name of the receiving node
   * @param line the request line, as in {@code POST /services/create}
   * @param status the response status; 0 for none
   * @param error the error message, if the request was rejected
   */
  public record Request(
      long requestNanos,
      OptionalLong responseNanos,
      String node,
      String line,
      int status,
      String error) {}

  /** History of a service. */
  public record ServiceStrip(String name, List<HistoryEvent> events) {
    public ServiceStrip {
      events = List.copyOf(events);
    }
  }

  /**
   * History of a task.
   *
   * @param id the task's id
   * @param name {@code web.3}, or {@code web.w2} for a task of a global service
   * @param service the service's name
   * @param states each change of its state or node
   * @param goneNanos when the managers deleted it; empty if they never did
   * @param events its events, with reasons
   */
  public record TaskStrip(
      String id,
      String name,
      String service,
      List<TaskStep> states,
      Optional<Long> goneNanos,
      List<HistoryEvent> events) {
    public TaskStrip {
      states = List.copyOf(states);
      events = List.copyOf(events);
    }
  }

  /**
   * A change of a task's state in the managers' store.
   *
   * @param node the host name of its node; empty for none yet
   * @param desired whether it was still meant to run
   */
  public record TaskStep(long timeNanos, TaskState state, String node, boolean desired) {}
}
