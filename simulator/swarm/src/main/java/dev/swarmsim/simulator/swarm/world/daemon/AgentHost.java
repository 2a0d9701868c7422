package dev.swarmsim.simulator.swarm.world.daemon;

import dev.swarmsim.scheduler.agent.Agent;
import dev.swarmsim.scheduler.agent.AgentEffect;
import dev.swarmsim.scheduler.agent.AgentInput;
import dev.swarmsim.scheduler.agent.AgentState;
import dev.swarmsim.scheduler.agent.ContainerEvent;
import dev.swarmsim.scheduler.model.NodeDescription;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.Platform;
import dev.swarmsim.scheduler.model.SwarmMessage;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.container.host.TaskContainers;
import dev.swarmsim.simulator.container.local.ContainerEvents;
import dev.swarmsim.simulator.container.local.EngineHost;
import dev.swarmsim.simulator.container.local.EnginePlugins;
import dev.swarmsim.simulator.container.local.EngineResources;
import dev.swarmsim.simulator.container.local.NodeOverlays;
import dev.swarmsim.simulator.container.local.TaskStops;
import dev.swarmsim.simulator.engine.EngineInfo;
import dev.swarmsim.simulator.machine.DeadlineTimer;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import dev.swarmsim.simulator.swarm.world.node.NodeContext;
import dev.swarmsim.simulator.swarm.world.node.NodeMessage;
import dev.swarmsim.simulator.swarm.world.node.SavedNode;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** Runs an {@link Agent} and performs its effects: messages and container operations. */
public final class AgentHost {
  private final NodeContext daemon;
  private final Consumer<NodeSpec.Role> roleChanged;
  private final NodeOverlays overlays;
  private final AttachmentWait attachments;
  private final ContainerEvents containerEvents;
  private final TaskStops stops;

  private final Agent agent;
  private final DeadlineTimer timer;
  private final ArrayDeque<AgentInput> inputs = new ArrayDeque<>();
  private boolean stepping;
  private boolean stopped;
  private boolean wasInSession;

  /** The quiet time that was skipped; the agent's monotonic clock does not count it. */
  private long skippedNanos;

  private List<ContainerEvent> missedExits = List.of();

  /**
   * Creates the agent from the state saved on the machine.
   *
   * @param lostContainers exit code of containers that ended while the daemon was down; 0 if there
   *     can be none
   */
  AgentHost(
      NodeContext daemon,
      EngineHost host,
      Consumer<NodeSpec.Role> roleChanged,
      int lostContainers) {
    this.roleChanged = roleChanged;
    this.daemon = daemon;
    this.overlays = new NodeOverlays(host);
    this.attachments =
        new AttachmentWait(
            host,
            daemon
                .machine()
                .description()
                .map(NodeDescription::getEngineVersion)
                .orElse(EngineInfo.SERVER_VERSION),
            this::fromContainer);
    this.containerEvents = new ContainerEvents(host);
    this.stops = new TaskStops(host, containerEvents);

    SavedNode saved = daemon.machine().saved().orElseThrow();
    AgentState state =
        daemon
            .machine()
            .agentState()
            .orElseGet(() -> AgentState.joined(saved.role(), saved.managers()));
    this.agent =
        new Agent(
            saved.nodeId(),
            description(daemon.machine()),
            new AgentState(saved.role(), saved.managers(), state.tasks()),
            lostContainers == 0 ? OptionalInt.empty() : OptionalInt.of(lostContainers),
            daemon.world().streams().stream(
                "agent", daemon.hostname(), daemon.world().streams().nameOf(daemon.nowNanos())),
            () -> daemon.process().wallOffsetNanos() + skippedNanos);
    this.timer = new DeadlineTimer(daemon.process(), () -> input(new AgentInput.Woken())).routine();
    daemon.process().onSkip(nanos -> skippedNanos += nanos);
  }

  static NodeDescription description(Machine machine) {
    NodePlan plan = machine.plan();
    if (machine.description().isPresent()) {
      return machine.description().get().toBuilder().setResources(EngineResources.of(plan)).build();
    }
    return NodeDescription.newBuilder()
        .setHostname(plan.name())
        .setPlatform(
            Platform.newBuilder()
                .setArchitecture(plan.host().platform().kernelName())
                .setOs("linux"))
        .setResources(EngineResources.of(plan))
        .setEngineVersion(EngineInfo.SERVER_VERSION)
        .putAllEngineLabels(plan.engineLabels())
        .addAllPlugins(EnginePlugins.of(plan.host()))
        .build();
  }

  void start() {
    daemon.machine().networks().joinedSwarm(daemon.nowNanos());
    daemon
        .machine()
        .containers()
        .tasks()
        .listen(
            event -> daemon.process().run(() -> attachments.fromContainer(event)),
            task -> SecretAndConfigFiles.of(task, agent.secrets(), agent.configs()));
    input(new AgentInput.Woken());
    missedExits = MissedExits.of(agent.saved().tasks(), daemon.machine().containers().tasks());
  }

  /** Stops this agent permanently. */
  void stop() {
    stopped = true;
    stops.forgetAll();
    attachments.forgetAll();
    daemon.machine().containers().tasks().daemonGone();
    timer.set(Long.MAX_VALUE);
  }

  /** Returns whether the agent has had a dispatcher session since it started. */
  boolean wasInSession() {
    return wasInSession;
  }

  void hasLocalManager(boolean runs) {
    agent.localManager(runs ? Optional.of(daemon.machine().address()) : Optional.empty());
  }

  /** Returns the agent, for reading only. */
  public Agent agent() {
    return agent;
  }

  void fromManager(String address, SwarmMessage message) {
    input(new AgentInput.FromManager(address, message));
    if (message.getAssignments().getComplete()) {
      // After the assignments, so that a task that has been replaced shuts down without an error.
      missedExits.forEach(event -> input(new AgentInput.FromContainer(event)));
      missedExits = List.of();
    }
  }

  void unreachable(String address) {
    input(new AgentInput.ManagerUnreachable(address));
  }

  private void fromContainer(ContainerEvent event) {
    stops.heard(event);

    containerEvents.heard(event);
    overlays.released();
    long delayNanos = QuickExits.delayNanos(event, daemon);
    if (delayNanos == 0) {
      input(new AgentInput.FromContainer(event));
    } else {
      var _ = daemon.process().after(delayNanos, () -> input(new AgentInput.FromContainer(event)));
    }
  }

  private void input(AgentInput input) {
    inputs.add(input);
    if (stepping) {
      return;
    }
    stepping = true;
    while (!inputs.isEmpty() && !stopped) {
      AgentInput next = inputs.poll();
      for (AgentEffect effect : agent.step(daemon.nowNanos() - skippedNanos, next)) {
        perform(effect);
      }
      daemon.machine().agentState(agent::saved);
      if (!wasInSession || !isHeartbeat(next)) {
        // Routes follow the agent's tasks.
        daemon.machine().containers().platform().changes().report(WorldPart.CONTAINERS);
      }
      wasInSession |= agent.isInSession();
    }
    stepping = false;
    if (!stopped) {
      long deadlineNanos = agent.deadlineNanos();
      timer.set(deadlineNanos == Long.MAX_VALUE ? deadlineNanos : deadlineNanos + skippedNanos);
    }
  }

  private void perform(AgentEffect effect) {
    TaskContainers containers = daemon.machine().containers().tasks();
    switch (effect) {
      case AgentEffect.Send(var address, var message) ->
          daemon.send(address, new NodeMessage.Swarm(message));
      case AgentEffect.Prepare(var task) -> containers.prepare(task);
      case AgentEffect.Start(var task) ->
          agent
              .missingPayload(task)
              .ifPresentOrElse(
                  error -> containers.failStart(task, error), () -> containers.start(task));
      case AgentEffect.Stop(var task, var afterNanos, var graceNanos) -> {
        attachments.forget(task.getId());
        stops.stop(task, afterNanos, graceNanos);
      }
      case AgentEffect.Remove(var taskId) -> {
        stops.forget(taskId);
        attachments.forget(taskId);
        containerEvents.removing(taskId);
        containers.remove(taskId);
        overlays.released();
      }
      case AgentEffect.NodeUpdated(var node) -> {
        overlays.attached(node.getAttachmentsList());
        attachments.attached(node.getAttachmentsList());
      }
      case AgentEffect.RoleChanged(var role) -> roleChanged.accept(role);
      case AgentEffect.ManagersChanged(var managers) -> daemon.machine().saveManagers(managers);
    }
  }

  private static boolean isHeartbeat(AgentInput input) {
    return input instanceof AgentInput.Woken
        || (input instanceof AgentInput.FromManager from && from.message().hasHeartbeatReply());
  }
}
