package dev.swarmsim.simulator.engine;

/** dockerd's errors for containers, execs, volumes and images. */
public final class ContainerErrors {
  private static final int BAD_REQUEST = 400;
  private static final int UNAUTHORIZED = 401;
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;
  private static final int CONFLICT = 409;
  private static final int SERVER_ERROR = 500;
  private static final int NOT_IMPLEMENTED = 501;

  private ContainerErrors() {}

  /** The name is in use by another container. */
  public static EngineException nameTaken(String name, String id) {
    return new EngineException(
        CONFLICT,
        ("Conflict. The container name \"/%s\" is already in use by container \"%s\". You have to"
                + " remove (or rename) that container to be able to reuse that name.")
            .formatted(name, id));
  }

  /** The container name is invalid. */
  public static EngineException badName(String name) {
    return new EngineException(
        BAD_REQUEST,
        "Invalid container name (%s), only [a-zA-Z0-9][a-zA-Z0-9_.-] are allowed".formatted(name));
  }

  /** An id prefix matches several containers. */
  public static EngineException ambiguous(String reference) {
    return new EngineException(
        BAD_REQUEST, "Multiple IDs found with provided prefix: " + reference);
  }

  /** The image is not on this node. */
  public static EngineException noSuchImage(String image) {
    return new EngineException(NOT_FOUND, "No such image: " + image);
  }

  /** Removing a running container requires force. */
  public static EngineException removesRunning(Container container) {
    return new EngineException(
        CONFLICT,
        container.state() == Container.State.PAUSED
            ? "You cannot remove a paused container %s. Unpause and then stop the container before"
                .formatted(container.id())
                .concat(" attempting removal or force remove")
            : "You cannot remove a %s container %s. Stop the container before attempting"
                .formatted(container.state().word(), container.id())
                .concat(" removal or force remove"));
  }

  /** A paused container cannot be started. */
  public static EngineException startsPaused() {
    return new EngineException(CONFLICT, "cannot start a paused container, try unpause instead");
  }

  /** The operation requires a running container. */
  public static EngineException notRunning(Container container) {
    return new EngineException(CONFLICT, "Container %s is not running".formatted(container.id()));
  }

  /** Exec is not possible in a paused container. */
  public static EngineException entersPaused(String reference) {
    return new EngineException(
        CONFLICT, "Container %s is paused, unpause the container before exec".formatted(reference));
  }

  /** Exec is not possible in a restarting container. */
  public static EngineException entersRestarting(Container container) {
    return new EngineException(
        CONFLICT,
        "Container %s is restarting, wait until the container is running"
            .formatted(container.id()));
  }

  /** The exec id is unknown or has expired. */
  public static EngineException noSuchExec(String id) {
    return new EngineException(NOT_FOUND, "No such exec instance: " + id);
  }

  /** An exec can be started only once. */
  public static EngineException execBegun(String id, boolean ended) {
    return new EngineException(
        CONFLICT,
        "Error: Exec command %s %s"
            .formatted(id, ended ? "has already run" : "is already running"));
  }

  /** The container is already paused, or already unpaused. */
  public static EngineException pausedAlready(Container container, boolean still) {
    return still
        ? new EngineException(CONFLICT, "Container " + container.id() + " is already paused")
        : new EngineException(SERVER_ERROR, "Container " + container.id() + " is not paused");
  }

  /** There is no such signal. */
  public static EngineException badSignal(String signal) {
    return new EngineException(BAD_REQUEST, "Invalid signal: " + signal);
  }

  /** A port cannot be published. */
  public static EngineException notPublished(Container container, String reason) {
    return new EngineException(
        SERVER_ERROR,
        "driver failed programming external connectivity on endpoint %s (%s): %s"
            .formatted(container.name(), container.id(), reason));
  }

  /** The overlay network does not allow standalone containers. */
  public static EngineException notAttachable(String network) {
    return new EngineException(
        SERVER_ERROR,
        ("Could not attach to network %s: rpc error: code = PermissionDenied desc = network %s not"
                + " manually attachable")
            .formatted(network, network));
  }

  /** The container is already connected to the network. */
  public static EngineException onNetwork(String container, String network) {
    return new EngineException(
        FORBIDDEN,
        "endpoint with name %s already exists in network %s".formatted(container, network));
  }

  /** The container is not connected to the network. */
  public static EngineException notOnNetwork(String container, String network) {
    return new EngineException(
        SERVER_ERROR, "container %s is not connected to network %s".formatted(container, network));
  }

  /** All addresses of a network are in use. */
  public static EngineException noAddress(String network) {
    return new EngineException(
        SERVER_ERROR, "no available IPv4 addresses on this network's address pools: " + network);
  }

  /** The operation is not simulated for task containers, because the agent would undo it. */
  public static EngineException belongsToTask(Container container, String what) {
    return EngineException.notSimulated(
        CONFLICT,
        "container %s belongs to task %s; swarmsim does not %s it: update its service instead"
            .formatted(container.name(), container.task().getId(), what));
  }

  /** The operation is not simulated. */
  public static EngineException unsimulated(String what, String instead) {
    return EngineException.notSimulated(
        NOT_IMPLEMENTED, "swarmsim cannot %s: %s".formatted(what, instead));
  }

  /** There is no such volume. */
  public static EngineException noSuchVolume(String name) {
    return new EngineException(NOT_FOUND, "get %s: no such volume".formatted(name));
  }

  /** A container has the volume mounted. */
  public static EngineException volumeInUse(String name, String container) {
    return new EngineException(
        CONFLICT, "remove %s: volume is in use - [%s]".formatted(name, container));
  }

  /** The volume driver is unknown. */
  public static EngineException noVolumeDriver(String volume, String driver) {
    return new EngineException(
        NOT_FOUND,
        "create %s: error looking up volume plugin %s: plugin \"%s\" not found"
            .formatted(volume, driver, driver));
  }

  /** A container uses the image. */
  public static EngineException imageInUse(String reference, String container, String imageId) {
    return new EngineException(
        CONFLICT,
        ("conflict: unable to remove repository reference \"%s\" (must force) - container %s is"
                + " using its referenced image %s")
            .formatted(reference, shortId(container), shortId(imageId.replace("sha256:", ""))));
  }

  /** The registry does not have the image, or denies access. */
  public static EngineException pullDenied(String repository) {
    return new EngineException(
        NOT_FOUND,
        ("pull access denied for %s, repository does not exist or may require 'docker login':"
                + " denied: requested access to the resource is denied")
            .formatted(repository));
  }

  /** The registry's error for a digest lookup of an unknown image. */
  public static EngineException distributionDenied() {
    return new EngineException(
        UNAUTHORIZED,
        "errors:\ndenied: requested access to the resource is denied\nunauthorized: authentication"
            + " required\n");
  }

  /** No registry can be reached from this node. */
  public static EngineException registryUnreachable() {
    return new EngineException(
        SERVER_ERROR,
        "Get \"https://registry-1.docker.io/v2/\": net/http: request canceled while waiting for"
            + " connection (Client.Timeout exceeded while awaiting headers)");
  }

  private static String shortId(String id) {
    return id.length() > 12 ? id.substring(0, 12) : id;
  }

  /** A client asks for BuildKit. */
  public static EngineException noBuildKit() {
    return EngineException.notSimulated(
        NOT_IMPLEMENTED,
        "swarmsim has only the classic builder: set DOCKER_BUILDKIT=0 and use docker build");
  }
}
