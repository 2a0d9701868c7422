package dev.swarmsim.scheduler.agent;

import dev.swarmsim.scheduler.model.Config;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeDescription;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.Peer;
import dev.swarmsim.scheduler.model.Secret;
import dev.swarmsim.scheduler.model.SwarmMessage;
import dev.swarmsim.scheduler.model.SwarmMessage.Assignments;
import dev.swarmsim.scheduler.model.SwarmMessage.AssignmentsAck;
import dev.swarmsim.scheduler.model.SwarmMessage.SessionReply;
import dev.swarmsim.scheduler.model.SwarmMessage.TaskStatusReply;
import dev.swarmsim.scheduler.model.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Agent of one node. It keeps a session with the leader, receives task assignments, has the host
 * prepare, start and stop containers, and reports task status. Without a manager it keeps its
 * current tasks running. It uses no clock, socket or container directly: the same inputs produce
 * the same effects.
 *
 * <p>The first input must be {@link AgentInput.Woken}.
 */
public final class Agent {
  private final String nodeId;
  private final OptionalInt lostContainersExit;
  private final DispatcherClient session;
  private final StatusReporter reporter = new StatusReporter();
  private final NodeTasks tasks;
  private final NodePayloads payloads = new NodePayloads();
  private final List<AgentEffect> effects = new ArrayList<>();
  private Node node = Node.getDefaultInstance();
  private NodeSpec.Role role;
  private long sequence;

  /** Node description from the host; the agent adds the digest of its root certificate. */
  private NodeDescription description;

  private String rootDigest = "";

  /** Whether the tasks saved on disk have been resumed. */
  private boolean resumed;

  /**
   * Starts or restarts the agent.
   *
   * @param state the state saved on the node's disk
   * @param lostContainersExit the exit code of containers that were running when the process ended:
   *     255 after a machine crash, 137 after the daemon was killed; empty if they kept running
   * @param random chooses managers and back-offs
   * @param wallOffset how far the node's wall clock is ahead of its monotonic one, in nanoseconds
   */
  public Agent(
      String nodeId,
      NodeDescription description,
      AgentState state,
      OptionalInt lostContainersExit,
      RandomGenerator random,
      LongSupplier wallOffset) {
    this.nodeId = nodeId;
    this.lostContainersExit = lostContainersExit;
    this.role = state.role();
    this.description = description;
    this.session =
        new DispatcherClient(nodeId, description, state.managers(), random, this::effect);
    this.tasks = new NodeTasks(state.tasks(), this::effect, reporter::changed, wallOffset);
  }

  /** Sets the address of the manager on this node; empty while none runs. */
  public void localManager(Optional<String> address) {
    session.localManager(address);
  }

  /** Returns the state that would be on disk if the process ended now. */
  public AgentState saved() {
    return new AgentState(role, session.managers(), tasks.tasks());
  }

  /**
   * Returns the error of a task whose secret or config was removed. A rollback can create such a
   * task.
   */
  public Optional<String> missingPayload(Task task) {
    return payloads.missing(task);
  }

  /** Returns the secrets that the node's tasks use, ordered by id. They are never saved. */
  public List<Secret> secrets() {
    return payloads.secrets();
  }

  /** Returns the configs that the node's tasks use, ordered by id. They are never saved. */
  public List<Config> configs() {
    return payloads.configs();
  }

  /** Returns whether the agent considers its dispatcher session open. */
  public boolean isInSession() {
    return session.isOpen();
  }

  /** Returns when the next {@link AgentInput.Woken} is due. */
  public long deadlineNanos() {
    return Math.min(session.deadlineNanos(), reporter.deadlineNanos());
  }

  /**
   * Processes one input.
   *
   * @param nowNanos the node's monotonic time; must not decrease
   * @return the effects to execute, in order
   */
  public List<AgentEffect> step(long nowNanos, AgentInput input) {
    if (!resumed) {
      resumed = true;
      tasks.resume(nowNanos, lostContainersExit);
    }
    switch (input) {
      case AgentInput.Woken woken -> session.wake(nowNanos);
      case AgentInput.FromManager(String address, SwarmMessage message) ->
          received(nowNanos, address, message);
      case AgentInput.ManagerUnreachable(String address) -> session.unreachable(nowNanos, address);
      case AgentInput.FromContainer(ContainerEvent event) -> tasks.container(nowNanos, event);
      case AgentInput.Described(NodeDescription changed) -> {
        description = changed;
        describe(nowNanos);
      }
    }
    report(nowNanos);
    var done = List.copyOf(effects);
    effects.clear();
    return done;
  }

  private void received(long nowNanos, String from, SwarmMessage message) {
    switch (message.getBodyCase()) {
      case SESSION_REPLY -> onSessionReply(nowNanos, from, message.getSessionReply());
      case HEARTBEAT_REPLY -> session.heartbeatReplied(nowNanos, from, message.getHeartbeatReply());
      case ASSIGNMENTS -> onAssignments(nowNanos, message.getAssignments());
      case SESSION_UPDATE -> {
        var update = message.getSessionUpdate();
        if (session.isIn(update.getSessionId())) {
          applyUpdate(update.getNode(), update.getManagersList());
          renewCertificate(nowNanos, update.getRootDigest());
        }
      }
      case TASK_STATUS_REPLY -> onTaskStatusReply(nowNanos, message.getTaskStatusReply());
      default -> {
        // Join requests and forwarded requests are handled outside the agent.
      }
    }
  }

  private void onSessionReply(long nowNanos, String from, SessionReply reply) {
    if (session.replied(nowNanos, from, reply)) {
      sequence = 0;
      applyUpdate(reply.getNode(), reply.getManagersList());
      renewCertificate(nowNanos, reply.getRootDigest());
      reporter.sessionOpened(nowNanos, tasks.tasks());
    }
  }

  /** Applies assignments. A sequence gap means a lost message and restarts the session. */
  private void onAssignments(long nowNanos, Assignments assignments) {
    if (!session.isIn(assignments.getSessionId()) || assignments.getSequence() <= sequence) {
      return;
    }
    if (!assignments.getComplete() && assignments.getSequence() != sequence + 1) {
      session.fail(nowNanos);
      return;
    }
    sequence = assignments.getSequence();
    payloads.assign(assignments);
    tasks.assign(nowNanos, assignments);
    var ack =
        AssignmentsAck.newBuilder()
            .setNodeId(nodeId)
            .setSessionId(assignments.getSessionId())
            .setSequence(sequence);
    session.send(SwarmMessage.newBuilder().setAssignmentsAck(ack));
  }

  private void onTaskStatusReply(long nowNanos, TaskStatusReply reply) {
    if (!session.isIn(reply.getSessionId())) {
      return;
    }
    boolean sessionRejected =
        switch (reply.getError().getCode()) {
          case NOT_FOUND, INVALID_ARGUMENT -> true;
          default -> false;
        };
    if (sessionRejected) {
      session.fail(nowNanos);
    } else {
      reporter.replied(nowNanos, reply);
    }
  }

  private void applyUpdate(Node update, List<Peer> managers) {
    if (!update.equals(node)) {
      node = update;
      effect(new AgentEffect.NodeUpdated(node));
    }
    if (node.getRole() != role) {
      role = node.getRole();
      effect(new AgentEffect.RoleChanged(role));
    }
    if (!managers.isEmpty() && !managers.equals(session.managers())) {
      session.managers(List.copyOf(managers));
      effect(new AgentEffect.ManagersChanged(session.managers()));
    }
  }

  /**
   * Renews the node certificate if the managers request a different root. The first certificate is
   * issued on join; a renewal changes the node description and so opens a new session.
   */
  private void renewCertificate(long nowNanos, String desiredRoot) {
    boolean rootChanged = !rootDigest.isEmpty() && !desiredRoot.equals(rootDigest);
    rootDigest = desiredRoot;
    if (rootChanged) {
      describe(nowNanos);
    }
  }

  private void describe(long nowNanos) {
    session.described(nowNanos, description.toBuilder().setRootDigest(rootDigest).build());
  }

  private void report(long nowNanos) {
    var sessionId = session.sessionId();
    if (sessionId.isEmpty()) {
      reporter.sessionLost();
      return;
    }
    reporter
        .wake(nowNanos)
        .ifPresent(request ->
            session.send(
                SwarmMessage.newBuilder()
                    .setTaskStatusRequest(
                        request.setNodeId(nodeId).setSessionId(sessionId.get()))));
  }

  private void effect(AgentEffect effect) {
    effects.add(effect);
  }
}
