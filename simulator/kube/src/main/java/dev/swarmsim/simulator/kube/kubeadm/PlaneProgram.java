package dev.swarmsim.simulator.kube.kubeadm;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.base.gap.NameTable;
import dev.swarmsim.simulator.kube.etcd.EtcdPod;
import dev.swarmsim.simulator.kube.plane.ElectedProcess;
import dev.swarmsim.simulator.kube.wire.MessagePort;
import dev.swarmsim.simulator.kubectl.ApiEndpoint;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The four programs of a control plane. Their start times were measured on a real cluster. */
public enum PlaneProgram {
  ETCD(EtcdPod.PROGRAM, 2381, 700 * Times.MILLISECOND),
  API_SERVER("kube-apiserver", MessagePort.API_SERVER, 2_800 * Times.MILLISECOND),
  CONTROLLER_MANAGER(
      "kube-controller-manager", MessagePort.CONTROLLER_MANAGER, ElectedProcess.START_NANOS),
  SCHEDULER("kube-scheduler", MessagePort.SCHEDULER, ElectedProcess.START_NANOS);

  static final NameTable FLAGS = new NameTable(PlaneProgram.class, "known-flags.txt");

  private final String command;
  private final int healthPort;
  private final long startNanos;

  PlaneProgram(String command, int healthPort, long startNanos) {
    this.command = command;
    this.healthPort = healthPort;
    this.startNanos = startNanos;
  }

  public static Optional<PlaneProgram> named(String command) {
    return Stream.of(values()).filter(program -> program.command.equals(command)).findFirst();
  }

  /** Returns the program in an image of Kubernetes' registry, whatever its tag. */
  public static Optional<PlaneProgram> inImage(String image) {
    return isOfKubernetes(image)
        ? named(image.replaceFirst(".*?/([^:@]*).*", "$1"))
        : Optional.empty();
  }

  /** Returns whether a pod has the image of a control plane program. */
  public static boolean isPod(Tree pod) {
    return pod.trees("spec.containers").stream().anyMatch(one -> isOfKubernetes(one.text("image")));
  }

  /** Returns whether an image is that of a control plane program, even if it is misspelled. */
  public static boolean isOfKubernetes(String image) {
    return image.matches("(registry\\.k8s\\.io|k8s\\.gcr\\.io)/(etcd|kube-(api|con|sch))[^/]*");
  }

  /** Returns the name of its executable and of its process. */
  public String command() {
    return command;
  }

  /** Returns the time from its start until it serves. */
  public long startNanos() {
    return startNanos;
  }

  public int healthPort() {
    return healthPort;
  }

  /** Returns the image that is simulated. */
  public String image() {
    return "registry.k8s.io/" + command + ":" + (this == ETCD ? "3.6.5-0" : ApiEndpoint.VERSION);
  }

  /** Returns whether a tag has the form of a release that is no newer than the simulated one. */
  boolean isReleased(String image) {
    return image.matches(
        this == ETCD
            ? ".*:3\\.([45]\\.[0-9]{1,2}|6\\.[0-5])-0"
            : ".*:v1\\.((2[0-9]|3[0-3])\\.1?[0-9]|34\\.[0-3])");
  }

  /** Returns the path of the manifest that kubeadm writes for it. */
  public String manifest() {
    return KubeadmFiles.MANIFESTS + "/" + command + ".yaml";
  }

  /**
   * Returns the real program's flags, without dashes. One that takes a value ends with {@code =}.
   */
  public List<String> flags() {
    List<String> own = FLAGS.get(command);
    List<String> serving = FLAGS.get("serving");
    Stream<List<String>> groups =
        switch (this) {
          case ETCD -> Stream.of(own, FLAGS.get("etcd aliased"), ExperimentalFlags.names());
          case API_SERVER -> Stream.of(serving, own);
          case CONTROLLER_MANAGER, SCHEDULER -> Stream.of(serving, FLAGS.get("elected"), own);
        };
    return groups.flatMap(List::stream).toList();
  }
}
