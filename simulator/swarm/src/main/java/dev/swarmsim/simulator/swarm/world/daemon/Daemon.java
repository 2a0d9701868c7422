package dev.swarmsim.simulator.swarm.world.daemon;

import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.transport.RaftEnvelope;
import dev.swarmsim.raft.transport.Transport;
import dev.swarmsim.scheduler.dispatcher.FollowerReplies;
import dev.swarmsim.scheduler.leader.Incumbent;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.SwarmMessage;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.container.local.EngineHost;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.machine.SimProcess;
import dev.swarmsim.simulator.swarm.world.manager.ControlGateway;
import dev.swarmsim.simulator.swarm.world.manager.Leadership;
import dev.swarmsim.simulator.swarm.world.manager.Manager;
import dev.swarmsim.simulator.swarm.world.membership.JoinProxy;
import dev.swarmsim.simulator.swarm.world.membership.JoinTarget;
import dev.swarmsim.simulator.swarm.world.membership.MembershipContext;
import dev.swarmsim.simulator.swarm.world.membership.SwarmMembership;
import dev.swarmsim.simulator.swarm.world.node.Environment;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import dev.swarmsim.simulator.swarm.world.node.NodeCodec;
import dev.swarmsim.simulator.swarm.world.node.NodeMessage;
import dev.swarmsim.simulator.swarm.world.node.RaftGroups;
import dev.swarmsim.simulator.swarm.world.node.SavedNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * The dockerd process on one machine. Owns the transport, the agent and, on a manager node, the
 * manager, and routes incoming messages to them.
 */
public final class Daemon implements MembershipContext, Transport.Listener<NodeMessage> {
  /** Identifies the nodes of a simulated swarm to the transport, which rejects any other tag. */
  private static final String CLUSTER_TAG = "swarmsim";

  private final Environment world;
  private final Daemons daemons;
  private final Machine machine;
  private final SimProcess process;
  private final ControlGateway gateway;
  private final SwarmMembership membership;
  private final NodeEngine engine;
  private final EngineHost host;
  private final CertificateRenewer renewer;
  private Transport<NodeMessage> transport;
  private final Map<String, SimProcess> joinedAtNewAddress = new HashMap<>();

  /**
   * The last append of each sender that has overtaken the reply to a join. Without it, each new
   * manager would wait for the leader's next heartbeat.
   */
  private final Map<String, RaftEnvelope> early = new TreeMap<>();

  private Optional<Manager> manager = Optional.empty();
  private Optional<AgentHost> agent = Optional.empty();

  Daemon(Environment world, Machine machine, SimProcess process, Daemons daemons) {
    this.daemons = daemons;
    this.world = world;
    this.machine = machine;
    this.process = process;
    this.renewer = new CertificateRenewer(this, () -> daemons.tls().requestCertificate(this));
    this.gateway = new ControlGateway(this);
    this.membership = new SwarmMembership(this);
    this.host = new DaemonEngineHost(this);
    this.engine = new NodeEngine(this, host);
  }

  /**
   * Starts from the state on the machine's disk.
   *
   * @param lostContainers exit code of containers that ended while the daemon was down
   */
  void start(int lostContainers) {
    open();
    process.run(() -> {
      membership.resume(lostContainers);
      engine.started();
    });
  }

  private void open() {
    transport =
        world.wires().open(machine.hostname(), machine.port(), CLUSTER_TAG, new NodeCodec(), this);
  }

  @Override
  public void listen(int port) {
    int requested = port == 0 ? Machine.SWARM_PORT : port;
    if (requested != machine.port()) {
      transport.close();
      machine.listensOn(requested);
      open();
    }
  }

  /** Stops immediately, without a clean shutdown. The caller closes the connections. */
  void kill() {
    renewer.stop();
    engine.gone();
    manager.ifPresent(Manager::drop);
    manager = Optional.empty();
    machine.host().reportChange();
    agent = Optional.empty();
    machine.containers().daemonGone();
  }

  @Override
  public void fail(String reason) {
    process.after(0, () -> membership.fail(reason));
  }

  /** Restarts the agent, so that it reports the machine's new resources. */
  public void resized() {
    process.run(() -> {
      if (agent.isPresent()) {
        stopAgent();
        startAgent(0);
      }
    });
  }

  @Override
  public Environment world() {
    return world;
  }

  @Override
  public Machine machine() {
    return machine;
  }

  @Override
  public SimProcess process() {
    return process;
  }

  public Engine engine() {
    return engine;
  }

  @Override
  public ControlGateway gateway() {
    return gateway;
  }

  public SwarmMembership membership() {
    return membership;
  }

  @Override
  public Optional<Manager> manager() {
    return manager;
  }

  @Override
  public void setManager(Optional<Manager> now) {
    manager = now;
    early.forEach(
        (from, envelope) -> process.after(0, () -> received(from, new NodeMessage.Raft(envelope))));
    early.clear();
    agent.ifPresent(running -> running.hasLocalManager(now.isPresent()));
    machine.host().reportChange();
  }

  public Optional<AgentHost> agent() {
    return agent;
  }

  @Override
  public void startAgent(int lostContainers) {
    var started = new AgentHost(this, host, this::roleChanged, lostContainers);
    agent = Optional.of(started);
    renewer.start();
    started.hasLocalManager(manager.isPresent());
    started.start();
  }

  private void roleChanged(NodeSpec.Role role) {
    renewer.renew();
    membership.roleChanged(role);
  }

  @Override
  public void stopAgent() {
    renewer.stop();
    agent.ifPresent(AgentHost::stop);
    agent = Optional.empty();
  }

  @Override
  public boolean agentWasInSession() {
    return agent.filter(AgentHost::wasInSession).isPresent();
  }

  @Override
  public Incumbent leaderSettings() {
    SavedNode saved = machine.saved().orElseThrow();
    var bootstrap = membership.bootstrap();
    return new Incumbent(
        saved.nodeId(), saved.clusterId(), bootstrap.availability(), bootstrap.initialCluster());
  }

  @Override
  public void send(String to, NodeMessage message) {
    if (to.equals(machine.address())) {
      // A message to this node bypasses the network, but waits for the current event to finish.
      process.after(0, () -> received(to, message));
    } else if (message instanceof NodeMessage.Raft && isWorker(world.machines().at(to))) {
      // A worker's port is closed. Here its agent shares the connection, which a timeout would
      // drop.
      process.after(0, () -> manager.ifPresent(member -> member.unreachable(to)));
    } else {
      transport.send(to, message);
    }
  }

  private static boolean isWorker(Machine peer) {
    return !peer.isManager() && peer.saved().isPresent();
  }

  @Override
  public CompletableFuture<SwarmMessage> call(
      JoinTarget target, SwarmMessage request, long timeoutNanos) {
    return new DirectCall(this, daemons, target, request, timeoutNanos).start();
  }

  @Override
  public void applied(StoreView store, List<StoreEvent<?>> events) {
    host.events().committed(events, () -> isReady(store));
  }

  private boolean isReady(StoreView store) {
    return store
        .get(ObjectKind.NODE, nodeId())
        .filter(node -> node.getStatus().getState() == NodeStatus.State.READY)
        .isPresent();
  }

  // ---- Incoming messages

  /** Serves a {@link DirectCall}. A caller that runs a manager forwards the call of another. */
  void serve(Daemon caller, SwarmMessage request, CompletableFuture<SwarmMessage> reply) {
    if (machine.hasMoved() && manager.flatMap(Manager::leadership).isPresent()) {
      joinedAtNewAddress.put(caller.machine().address(), caller.process());
    }
    new JoinProxy(this).serve(request, caller.manager().isPresent(), reply);
  }

  @Override
  public void received(String from, NodeMessage message) {
    if (machine.hasMoved() && elsewhere(from) && !arrivesAfterMove(from, message)) {
      return;
    }
    if (world.groups().anyRestored() && isSeparated(from, message)) {
      return;
    }
    switch (message) {
      case NodeMessage.Raft(var envelope) -> {
        if (manager.isPresent()) {
          manager.get().received(from, envelope);
        } else if (membership.isJoiningRaft()
            && envelope.message() instanceof Message.AppendRequest) {
          early.put(from, envelope);
        }
      }
      case NodeMessage.Swarm(var swarm) -> received(from, swarm);
      case NodeMessage.Removed(var member) -> membership.removed(member);
    }
  }

  /**
   * Returns whether a message reaches a manager with a new address. Peers call the old one, so only
   * the reply to its own call arrives, and the messages of a node that was told the new address in
   * its join command. That node keeps the connection until either daemon restarts.
   */
  private boolean arrivesAfterMove(String from, NodeMessage message) {
    return message instanceof NodeMessage.Removed
        || (message instanceof NodeMessage.Swarm && hasJoinedAtNewAddress(from));
  }

  /**
   * Returns whether a restore separates this node from a sender; see {@link
   * RaftGroups#areSeparated}.
   */
  private boolean isSeparated(String from, NodeMessage message) {
    String own = machine.saved().map(SavedNode::group).orElse("");
    String other = world.machines().at(from).saved().map(SavedNode::group).orElse("");
    // A member that has ended since it sent this may have been on either side.
    boolean isOrphan = other.isEmpty() && message instanceof NodeMessage.Raft;
    return isOrphan || world.groups().areSeparated(own, other);
  }

  private boolean hasJoinedAtNewAddress(String peer) {
    return joinedAtNewAddress.containsKey(peer)
        && world.machines().at(peer).daemon().equals(Optional.of(joinedAtNewAddress.get(peer)));
  }

  private void received(String from, SwarmMessage message) {
    switch (message.getBodyCase()) {
      case SESSION_REQUEST, HEARTBEAT_REQUEST, TASK_STATUS_REQUEST, ASSIGNMENTS_ACK ->
          fromAgent(from, message);
      case SESSION_REPLY, HEARTBEAT_REPLY, ASSIGNMENTS, SESSION_UPDATE, TASK_STATUS_REPLY ->
          agent.ifPresent(running -> toAgent(running, from, message));
      case FORWARDED_REQUEST -> gateway.forwarded(from, message.getForwardedRequest());
      case FORWARDED_REPLY -> gateway.onReply(message.getForwardedReply());
      case JOIN_REQUEST, RAFT_JOIN_REQUEST, JOIN_REPLY, RAFT_JOIN_REPLY, BODY_NOT_SET ->
          throw new IllegalStateException(message.getBodyCase() + " on the transport from " + from);
    }
  }

  private void toAgent(AgentHost running, String from, SwarmMessage message) {
    renewer.rootAnnounced(
        message.hasSessionReply()
            ? message.getSessionReply().getRootDigest()
            : message.getSessionUpdate().getRootDigest());
    running.fromManager(from, message);
  }

  private void fromAgent(String from, SwarmMessage message) {
    if (message.hasSessionRequest() && isUntrustedWorker(world.machines().at(from))) {
      return;
    }
    Optional<Leadership> leadership = manager.flatMap(Manager::leadership).filter(Leadership::open);
    if (leadership.isPresent()) {
      leadership.get().fromAgent(from, message);
    } else {
      FollowerReplies.response(
              message, manager.flatMap(Manager::leaderAddress).filter(this::elsewhere))
          .ifPresent(reply -> send(from, new NodeMessage.Swarm(reply)));
    }
  }

  /** A worker of Docker opens a new connection for each session, where ours may have an old one. */
  private boolean isUntrustedWorker(Machine sender) {
    return !sender.isManager() && !daemons.tls().trust(sender.hostname(), hostname());
  }

  @Override
  public void reachable(String peer) {
    manager.ifPresent(member -> member.reachable(peer));
  }

  @Override
  public void unreachable(String peer) {
    manager.ifPresent(member -> member.unreachable(peer));
    agent.ifPresent(running -> running.unreachable(peer));
  }

  private boolean elsewhere(String address) {
    return !address.equals(machine.address());
  }
}
