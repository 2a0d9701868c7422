package dev.swarmsim.simulator.engine;

import dev.swarmsim.scheduler.model.ControlError;
import java.util.Set;

/** Errors for swarm and network operations, with the exact messages of dockerd 20.10. */
public final class EngineErrors {
  private static final int BAD_REQUEST = 400;
  private static final int UNAUTHORIZED = 401;
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;
  private static final int CONFLICT = 409;
  private static final int SERVER_ERROR = 500;
  private static final int NOT_IMPLEMENTED = 501;
  private static final int UNAVAILABLE = 503;

  private static final String LEAVING_MANAGER =
      "You are attempting to leave the swarm on a node that is participating as a manager. ";

  /** The error message of a swarm without a quorum. */
  public static final String NO_LEADER =
      "The swarm does not have a leader. It's possible that too few managers are online."
          + " Make sure more than half of the managers are online.";

  /** The error message of a locked node. */
  public static final String LOCKED =
      "Swarm is encrypted and needs to be unlocked before it can be used. Please use \"docker swarm"
          + " unlock\" to unlock it.";

  /** The error of a node whose manager has stopped but which is not a worker yet. */
  public static final ControlError STOPPED =
      ControlError.newBuilder()
          .setCode(ControlError.Code.UNAVAILABLE)
          .setMessage(
              "connection error: desc = \"transport: Error while dialing dial unix"
                  + " /var/run/docker/swarm/control.sock: connect: no such file or directory\"")
          .build();

  private EngineErrors() {}

  /** A swarm operation was sent to a node outside a swarm. */
  public static EngineException notInSwarm() {
    return EngineException.rejection(
        UNAVAILABLE,
        "This node is not a swarm manager. Use \"docker swarm init\" or \"docker swarm join\" to"
            + " connect this node to swarm and try again.");
  }

  /** A node outside a swarm cannot leave. */
  public static EngineException notPartOfSwarm() {
    return new EngineException(UNAVAILABLE, "This node is not part of a swarm");
  }

  /** A node in a swarm cannot create or join another. */
  public static EngineException alreadyInSwarm() {
    return new EngineException(
        UNAVAILABLE,
        "This node is already part of a swarm. Use \"docker swarm leave\" to leave this swarm and"
            + " join another one.");
  }

  /** A manager operation was sent to a worker. */
  public static EngineException worker() {
    return EngineException.rejection(
        UNAVAILABLE,
        "This node is not a swarm manager. Worker nodes can't be used to view or modify cluster"
            + " state. Please run this command on a manager node or promote the current node to a"
            + " manager.");
  }

  /** The manager is not a Raft member yet. */
  public static EngineException managerBeingPrepared() {
    return EngineException.rejection(
        UNAVAILABLE,
        "This node is not a swarm manager. Manager is being prepared or has trouble connecting to"
            + " the cluster.");
  }

  /** The manager was removed from the Raft group and has not received its new role yet. */
  public static EngineException managerStopped() {
    return control(STOPPED);
  }

  /** There has been no leader for longer than an election takes. */
  public static EngineException noLeader() {
    return control(
        ControlError.newBuilder().setCode(ControlError.Code.UNKNOWN).setMessage(NO_LEADER).build());
  }

  /** No reply arrived within the Engine's timeout of 20 s. */
  public static EngineException deadlineExceeded() {
    return control(
        ControlError.newBuilder()
            .setCode(ControlError.Code.DEADLINE_EXCEEDED)
            .setMessage("context deadline exceeded")
            .build());
  }

  /**
   * No leader was elected within the Engine's timeout. SwarmKit returns this without a gRPC code.
   */
  public static EngineException noLeaderInTime() {
    return control(
        ControlError.newBuilder()
            .setCode(ControlError.Code.UNKNOWN)
            .setMessage("context deadline exceeded")
            .build());
  }

  /** A join was not finished within 20 s. */
  public static EngineException joinTimeout() {
    return new EngineException(
        UNAVAILABLE,
        "Timeout was reached before node joined. The attempt to join the swarm will continue in the"
            + " background. Use the \"docker info\" command to see the current swarm status of your"
            + " node.");
  }

  /** The host name of the join address does not resolve. */
  public static EngineException noSuchHost(String host) {
    return new EngineException(
        SERVER_ERROR,
        "could not find local IP address: dial udp: lookup " + host + ": no such host");
  }

  /** No manager listens at the join address. */
  public static EngineException cannotConnect(String address) {
    return new EngineException(
        UNAVAILABLE,
        "rpc error: code = Unavailable desc = connection error: desc = \"transport: Error while"
            + " dialing dial tcp "
            + address
            + ": connect: connection refused\"");
  }

  /** The join token is malformed. */
  public static EngineException invalidToken() {
    return new EngineException(SERVER_ERROR, "invalid join token");
  }

  /** One side of a new connection has rejected the other's certificate. */
  public static EngineException handshakeFailed(String error) {
    return new EngineException(
        UNAVAILABLE,
        "rpc error: code = Unavailable desc = connection error: desc = \"transport:"
            + " authentication handshake failed: "
            + error
            + "\"");
  }

  /** A node that was removed with {@code docker node rm} has called a manager. */
  public static EngineException removedFromSwarm(String nodeId) {
    return control(
        ControlError.newBuilder()
            .setCode(ControlError.Code.PERMISSION_DENIED)
            .setMessage("Permission denied: node " + nodeId + " was removed from swarm")
            .build());
  }

  /** The leader cannot call a node that asks to join the Raft group. */
  public static EngineException unreachableMember() {
    return control(
        ControlError.newBuilder()
            .setCode(ControlError.Code.UNKNOWN)
            .setMessage(
                "could not connect to prospective new cluster member using its advertised address: "
                    + deadlineExceeded().getMessage())
            .build());
  }

  /** The node is locked. */
  public static EngineException locked() {
    return new EngineException(UNAVAILABLE, LOCKED);
  }

  /** A locked node cannot leave without force. */
  public static EngineException lockedLeaves() {
    return new EngineException(
        UNAVAILABLE,
        "Swarm is encrypted and locked. Please unlock it first or use `--force` to ignore this"
            + " message.");
  }

  /** The key is not the one the node was locked with. */
  public static EngineException wrongUnlockKey() {
    return new EngineException(UNAUTHORIZED, "swarm could not be unlocked: invalid key provided");
  }

  /** The unlock key is malformed. */
  public static EngineException invalidUnlockKey() {
    return new EngineException(BAD_REQUEST, "invalid key string");
  }

  /** The node to unlock is not locked. */
  public static EngineException notLocked() {
    return new EngineException(CONFLICT, "swarm is not locked");
  }

  /** The advertise address is invalid for this node. */
  public static EngineException badAdvertiseAddress() {
    return new EngineException(
        BAD_REQUEST,
        "advertise address must be a non-zero IP address or network interface (with optional port"
            + " number)");
  }

  /** The data path port is out of range. */
  public static EngineException badDataPathAddress() {
    return new EngineException(
        SERVER_ERROR,
        "data path address must be a non-zero IP address or network interface (without a port"
            + " number)");
  }

  public static EngineException badDataPathPort(int port) {
    return new EngineException(
        SERVER_ERROR, "Datapath port number is not in valid range (1024-49151) : " + port);
  }

  /** The subnet size is out of range. */
  public static EngineException badSubnetSize(int size) {
    return new EngineException(SERVER_ERROR, "subnet size is out of range: " + size);
  }

  /** A default address pool is smaller than one subnet. */
  public static EngineException poolTooSmall(String pool, int size) {
    return new EngineException(
        SERVER_ERROR,
        "invalid CIDR: \"%s\". Subnet size is too small for pool: %d".formatted(pool, size));
  }

  /** A default address pool is not in CIDR notation. */
  public static EngineException badPool(String pool) {
    return new EngineException(
        SERVER_ERROR, "invalid base pool %s: invalid CIDR address: %1$s".formatted(pool));
  }

  /** The manager cannot start because it cannot write its Raft log. */
  public static EngineException noRaftNode(String why) {
    return new EngineException(SERVER_ERROR, "can't initialize raft node: " + why);
  }

  /** Swarm init failed because its settings were rejected. */
  public static EngineException settingsRefused(EngineException refusal) {
    return new EngineException(
        SERVER_ERROR, "error updating cluster settings: " + refusal.getMessage());
  }

  /** The last manager cannot leave without force. */
  public static EngineException lastManagerLeaves() {
    return new EngineException(
        UNAVAILABLE,
        LEAVING_MANAGER
            + "Removing the last manager erases all current state of the swarm. Use `--force` to"
            + " ignore this message. ");
  }

  /** The swarm would lose its quorum if this manager left. */
  public static EngineException quorumLeaves(int left, int managers) {
    return new EngineException(
        UNAVAILABLE,
        LEAVING_MANAGER
            + "Removing this node leaves "
            + left
            + " managers out of "
            + managers
            + ". Without a Raft quorum your swarm will be inaccessible. The only way to restore a"
            + " swarm that has lost consensus is to reinitialize it with `--force-new-cluster`. Use"
            + " `--force` to suppress this message.");
  }

  /** A manager cannot leave without force while there is no leader. */
  public static EngineException leaderlessLeaves() {
    return managerLeaves();
  }

  /** A manager cannot leave without force, even if a quorum remains. */
  public static EngineException managerLeaves() {
    return new EngineException(
        UNAVAILABLE,
        LEAVING_MANAGER
            + "The only way to restore a swarm that has lost consensus is to reinitialize it with"
            + " `--force-new-cluster`. Use `--force` to suppress this message.");
  }

  /** There is no such network, as far as this node knows. */
  public static EngineException noSuchNetwork(String network) {
    return new EngineException(NOT_FOUND, "network " + network + " not found");
  }

  /** A network vanished between being found and being removed. */
  public static EngineException networkGone(String id) {
    return new EngineException(SERVER_ERROR, "network " + id + " not found");
  }

  /** A name or id prefix matches several networks. */
  public static EngineException ambiguousNetwork(String network, int matches) {
    return new EngineException(
        BAD_REQUEST,
        "network " + network + " is ambiguous (" + matches + " matches found based on name)");
  }

  /** The network name is in use. */
  public static EngineException networkExists(String name) {
    return new EngineException(CONFLICT, "network with name " + name + " already exists");
  }

  /** A node outside a swarm cannot create a swarm network. */
  public static EngineException overlayWithoutSwarm() {
    return new EngineException(SERVER_ERROR, notInSwarm().getMessage());
  }

  /** A worker cannot create a swarm network. */
  public static EngineException overlayFromWorker() {
    return new EngineException(
        FORBIDDEN,
        "Cannot create a multi-host network from a worker node. Please create the network from a"
            + " manager node.");
  }

  /** The network driver is unknown. */
  public static EngineException noSuchDriver(String driver) {
    return new EngineException(NOT_FOUND, "plugin \"" + driver + "\" not found");
  }

  /** A predefined network cannot be removed. */
  public static EngineException predefinedNetwork(String name) {
    return new EngineException(FORBIDDEN, name + " is a pre-defined network and cannot be removed");
  }

  /** The name is reserved for a predefined network. */
  public static EngineException predefinedName(String name) {
    return new EngineException(
        FORBIDDEN, "operation is not permitted on predefined " + name + " network");
  }

  /** A local network still has containers attached. */
  public static EngineException networkHasEndpoints(String name) {
    return new EngineException(
        FORBIDDEN, "error while removing network: network " + name + " has active endpoints");
  }

  /** The local address pools are exhausted, or the requested subnet overlaps another. */
  public static EngineException noLocalSubnet(String requested) {
    return new EngineException(
        requested.isEmpty() ? NOT_FOUND : FORBIDDEN,
        requested.isEmpty()
            ? "could not find an available, non-overlapping IPv4 address pool among the defaults to"
                + " assign to the network"
            : "Pool overlaps with other one on this address space");
  }

  /** There is no such container here. */
  public static EngineException noSuchContainer(String container) {
    return EngineException.noSuchContainer(container);
  }

  /** The container to kill is not running. */
  public static EngineException notRunning(String container) {
    return new EngineException(
        CONFLICT,
        "Cannot kill container: %s: Container %s is not running".formatted(container, container));
  }

  /** Converts a control error to gRPC's message and the matching HTTP status. */
  public static EngineException control(ControlError error) {
    int status = status(error.getCode());
    String text = "rpc error: code = " + words(error.getCode()) + " desc = " + error.getMessage();
    if (error.getNotSimulated()) {
      return EngineException.notSimulated(status, text);
    }
    return status == BAD_REQUEST
            || Set.of(NO_LEADER, "update out of sequence").contains(error.getMessage())
        ? EngineException.rejection(status, text)
        : new EngineException(status, text);
  }

  private static int status(ControlError.Code code) {
    return switch (code) {
      case INVALID_ARGUMENT, FAILED_PRECONDITION, OUT_OF_RANGE -> BAD_REQUEST;
      case UNAUTHENTICATED -> UNAUTHORIZED;
      case PERMISSION_DENIED -> FORBIDDEN;
      case NOT_FOUND -> NOT_FOUND;
      case ALREADY_EXISTS -> CONFLICT;
      case UNIMPLEMENTED -> NOT_IMPLEMENTED;
      case UNAVAILABLE -> UNAVAILABLE;
      case OK,
          CANCELLED,
          UNKNOWN,
          DEADLINE_EXCEEDED,
          RESOURCE_EXHAUSTED,
          ABORTED,
          INTERNAL,
          UNRECOGNIZED ->
          SERVER_ERROR;
    };
  }

  /** {@code FAILED_PRECONDITION} as gRPC for Go prints it: {@code FailedPrecondition}. */
  private static String words(ControlError.Code code) {
    if (code == ControlError.Code.CANCELLED) {
      return "Canceled";
    }
    var words = new StringBuilder();
    for (String word : code.name().split("_", -1)) {
      words.append(word.charAt(0)).append(word.substring(1).toLowerCase(java.util.Locale.ROOT));
    }
    return words.toString();
  }
}
