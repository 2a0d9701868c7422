package dev.swarmsim.kubernetes.kubelet;

import dev.swarmsim.kubernetes.object.AttachableDisk;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The containers of a node, as a kubelet uses them. They outlive the kubelet. Times are dates. No
 * callback runs during the call that registers it.
 */
public interface PodRuntime {
  /**
   * One run of a pod's container.
   *
   * @param attempt the number of earlier runs
   * @param image as the pod's spec named it
   * @param finishedNanos 0 while it runs
   * @param reason why it ended, such as {@code Completed} or {@code OOMKilled}
   * @param message the error of a start that failed
   * @param current whether it was created since the pod was last connected to the network
   */
  record Instance(
      String id,
      String name,
      int attempt,
      String image,
      String imageId,
      long startedNanos,
      long finishedNanos,
      int exitCode,
      String reason,
      String message,
      boolean current) {
    public boolean runs() {
      return finishedNanos == 0;
    }
  }

  /** A directory or file of the node in a container. */
  record VolumeMount(String source, String target, boolean readOnly) {}

  /** What a container is for, which decides what is assumed of a program that cannot be run. */
  enum Role {
    /** It keeps running. */
    SERVER,
    /** It is meant to end: an init container, or a container of a job. */
    TASK
  }

  /** A container's spec with all references resolved. */
  record Launch(
      Tree pod,
      Tree container,
      int attempt,
      List<String> command,
      List<String> arguments,
      Map<String, String> environment,
      List<VolumeMount> mounts,
      Role role) {}

  /**
   * The end of a pull.
   *
   * @param error empty after a success
   */
  record Pulled(String error, long sizeBytes) {}

  /**
   * The memory of a running container.
   *
   * @param grows whether it rises without a call of the listener of {@link #onMemoryChange}
   */
  record MemoryUse(String container, long bytes, boolean grows) {}

  /** How a probe or a hook ended. */
  enum Health {
    PASSED,
    FAILED,
    /** It needs a program or a server that is not simulated. */
    ASSUMED
  }

  /** Sets the listener that receives a pod's uid when one of its containers has exited. */
  void onExit(Consumer<String> listener);

  /** Sets the listener that is called when containers may have begun to use more memory. */
  void onMemoryChange(Runnable listener);

  /** Returns the memory of a pod's running containers. */
  List<MemoryUse> memory(String uid);

  /** Returns the uids of all pods that have containers or an address. */
  List<String> pods();

  /** Returns the runs of a pod's containers that have been started, oldest first. */
  List<Instance> instances(String uid);

  /**
   * Connects a pod to the network, unless it is connected.
   *
   * @param range the node's addresses for pods
   * @return its address
   */
  String connect(Tree pod, String range);

  /** Returns whether a pod ran before the simulation began, and was admitted then. */
  default boolean continues(String uid) {
    return false;
  }

  /**
   * Returns whether a pod from before the simulation may count as running, without containers.
   *
   * @param start starts them, if the runtime needs them before the pod changes
   */
  default boolean defer(Tree pod, Runnable start) {
    return false;
  }

  /** Returns whether a pod had its volumes before the simulation began. */
  default boolean hadVolumes(String uid) {
    return false;
  }

  /**
   * Returns whether a start only resumes a run from before the simulation, which needs no config
   * map or secret again.
   */
  default boolean resumes(String uid, String container) {
    return false;
  }

  /** Returns the result of a container's pull if it is known from before the simulation. */
  default Optional<Pulled> knownPull(Tree pod, Tree container) {
    return Optional.empty();
  }

  /**
   * Returns whether a pod's stored status is from before the simulation, and still says what its
   * present one does.
   */
  default boolean isStillTrue(Tree stored, Tree present) {
    return false;
  }

  /** Frees the address of a pod whose containers have ended. */
  void disconnect(String uid);

  /** Kills and removes a pod's containers, and deletes its directory. */
  void removePod(String uid);

  /** Returns why an image's name is invalid; empty if it is valid. */
  String nameError(String image);

  boolean hasImage(String image);

  /** Returns the {@code USER} of an image on the node, such as {@code 1000:0}, if that is known. */
  Optional<String> imageUser(String name);

  /**
   * Pulls an image.
   *
   * @param logins the contents of the pod's pull secrets, in the format of Docker's {@code
   *     config.json}
   */
  void pull(String image, List<String> logins, Consumer<Pulled> done);

  /**
   * Creates and starts a container. One that fails to start becomes an instance that has ended.
   *
   * @param done receives the error if it could not be created, or else the empty text
   */
  void start(Launch launch, Consumer<String> done);

  /** Sends SIGTERM, and SIGKILL after a grace period. */
  void stop(String id, long graceNanos);

  /** Notes for explanations why a container is about to be stopped. It changes nothing. */
  default void noteStop(String id, String cause) {}

  void remove(String id);

  /** Returns a sentence on what is assumed of the command of a container, as far as it has run. */
  Optional<String> assumption(String id);

  /** Records that a probe of a container has passed by assumption, for the verdict of a run. */
  default void noteAssumed(String id, String text) {}

  /**
   * Runs the {@code exec}, {@code httpGet}, {@code tcpSocket} or {@code grpc} of a probe or a hook,
   * whose port is a number. A probe also has its {@code kind}, such as {@code readiness}.
   *
   * @param done receives the result and its explanation
   */
  void probe(String id, Tree handler, long timeoutNanos, BiConsumer<Health, String> done);

  /**
   * Returns for how long a probe that has just passed would pass again, as {@link
   * dev.swarmsim.kubernetes.api.Timers#poll} needs it.
   */
  default LongSupplier passesFor(String id, Tree handler, long timeoutNanos) {
    return () -> 0;
  }

  /**
   * Lets a probe that has just passed rest, if only a change on the node can give it another
   * result.
   *
   * @param wake called once, at the next such change
   * @return false if it must keep running
   */
  default boolean letRest(String id, Tree handler, long timeoutNanos, Runnable wake) {
    return false;
  }

  /** Returns whether a pod is from an imported cluster, and so has no manifest on the node. */
  default boolean isImported(String uid) {
    return false;
  }

  /** Notes for observers which object of the API shows a static pod. */
  default void setMirror(String uid, String mirrorUid) {}

  /**
   * Adds an error to the kubelet's own log.
   *
   * @param source the file and line in Kubernetes that the log names
   */
  default void log(String source, String text) {}

  /** Ends the rest of all probes. */
  default void wakeProbes() {}

  /** Notes for observers whether all containers of a pod are ready, before the API knows it. */
  default void setReady(String uid, boolean ready) {}

  /** Makes a directory of the node hold exactly these files, whose contents are in Base64. */
  void writeFiles(String directory, SortedMap<String, String> files);

  /** Returns the directory of the node with a disk's files, which are the same on every node. */
  String mount(AttachableDisk disk);

  /** Returns the directory of a pod's own volumes. */
  static String directory(String uid) {
    return "/var/lib/kubelet/pods/" + uid;
  }
}
