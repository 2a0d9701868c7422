package dev.swarmsim.simulator.kube.node;

import dev.swarmsim.kubernetes.kubelet.PodRuntime;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.SimAnnotations;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.engine.ContainerPlan;
import dev.swarmsim.simulator.engine.FrozenFields;
import dev.swarmsim.simulator.engine.PodLabels;
import dev.swarmsim.simulator.engine.json.ContainerCreateJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Translates a pod's container into a request to the Engine, with the names and labels of
 * cri-dockerd.
 */
final class ContainerLaunches {
  static final String CONTAINER_NAME = "io.kubernetes.container.name";

  /**
   * The label with the restart count. Nothing else stores the count, so unlike in Kubernetes it
   * begins at 0 again if a user removes the container.
   */
  static final String RESTART_COUNT = "annotation.io.kubernetes.container.restartCount";

  private static final int MAX_HOSTNAME = 63;

  /** Has all fields of a request at their defaults, which would be most of the cost of each. */
  private static final ContainerPlan BASE =
      ContainerCreateJson.read(
          Map.of("Image", "none", "HostConfig", Map.of("NetworkMode", "none")), "");

  private static final FrozenFields HOST = FrozenFields.of(BASE.host()).with("Mounts", List.of());
  private static final FrozenFields BIND =
      FrozenFields.of(Map.of("Type", "bind"))
          .with("Source", "")
          .with("Target", "")
          .with("ReadOnly", false)
          .with("BindOptions", Map.of("CreateMountpoint", true));

  private ContainerLaunches() {}

  static ContainerPlan plan(
      PodRuntime.Launch launch,
      String node,
      long nodeMemoryBytes,
      Optional<SimAnnotations.Exit> observed) {
    Tree pod = launch.pod();
    Tree container = launch.container();
    Tree security = Pods.securityContext(pod, container);
    Task.Builder task = BASE.task().toBuilder();
    // A scenario's "services" are found by this name.
    task.getServiceAnnotationsBuilder().setName(PodHost.workload(pod));
    ContainerSpec.Builder spec =
        task.getSpecBuilder()
            .getContainerBuilder()
            .setImage(container.text("image"))
            .setHostname(hostname(pod, node))
            .setDir(container.text("workingDir"))
            .setUser(user(security))
            .addAllGroups(groups(security))
            .setReadOnly(security.flag("readOnlyRootFilesystem"))
            .addAllCommand(launch.command())
            .addAllArgs(launch.arguments())
            .setTty(container.flag("tty"))
            .setOpenStdin(container.flag("stdin"))
            .putLabels(PodHost.POD_NAME, pod.name())
            .putLabels("io.kubernetes.pod.namespace", pod.namespace())
            .putLabels(PodHost.POD_UID, pod.uid())
            .putLabels(CONTAINER_NAME, container.text("name"))
            .putLabels(RESTART_COUNT, Integer.toString(launch.attempt()));
    spec.putLabels(
        PodLabels.ROLE, launch.role() == PodRuntime.Role.TASK ? PodLabels.TASK : PodLabels.SERVER);
    SimAnnotations.exit(pod, container.text("name"))
        .or(() -> observed)
        .ifPresent(exit ->
            spec.putLabels(
                PodLabels.EXIT,
                exit.code()
                    + " "
                    + (exit.afterNanos() == Long.MAX_VALUE ? "never" : exit.afterNanos())));
    launch.environment().forEach((name, value) -> spec.addEnv(name + "=" + value));
    var binds = new ArrayList<Map<String, Object>>();
    Stream<PodRuntime.VolumeMount> names =
        Stream.of("hosts", "resolv.conf")
            .filter(file ->
                launch.mounts().stream().noneMatch(own -> own.target().equals("/etc/" + file)))
            .map(file ->
                new PodRuntime.VolumeMount(
                    PodRuntime.directory(pod.uid()) + "/etc/" + file, "/etc/" + file, false));
    Stream.concat(launch.mounts().stream(), names)
        .forEach(mount -> {
          spec.addMountsBuilder()
              .setType(Mount.Type.BIND)
              .setSource(mount.source())
              .setTarget(mount.target())
              .setReadOnly(mount.readOnly());
          binds.add(
              BIND.with("Source", mount.source())
                  .with("Target", mount.target())
                  .with("ReadOnly", mount.readOnly()));
        });
    long memory = Quantity.parse(container.text("resources.limits.memory")).units();
    task.getSpecBuilder().getLimitsBuilder().setMemoryBytes(memory);
    FrozenFields config =
        FrozenFields.of(BASE.config())
            .with("Image", spec.getImage())
            .with("Hostname", spec.getHostname())
            .with("Env", spec.getEnvList())
            .with("Labels", spec.getLabelsMap())
            .with("User", spec.getUser())
            .with("Tty", spec.getTty())
            .with("OpenStdin", spec.getOpenStdin())
            .with("WorkingDir", spec.getDir())
            .with("Entrypoint", launch.command().isEmpty() ? null : launch.command())
            .with("Cmd", launch.arguments().isEmpty() ? null : launch.arguments());
    FrozenFields settings =
        HOST.with("Mounts", binds)
            .with("Memory", memory)
            .with("ReadonlyRootfs", spec.getReadOnly())
            .with("OomScoreAdj", oomScoreAdjustment(pod, container, nodeMemoryBytes));
    String name =
        String.join(
            "_",
            "k8s",
            container.text("name"),
            pod.name(),
            pod.namespace(),
            pod.uid(),
            Integer.toString(launch.attempt()));
    return new ContainerPlan(
        name, task.build(), BASE.networks(), ContainerPlan.Restart.NO, false, config, settings);
  }

  /** Returns {@code USER[:GROUP]}; empty for the image's user. */
  private static String user(Tree security) {
    return !security.has("runAsUser")
        ? ""
        : security.number("runAsUser")
            + (security.has("runAsGroup") ? ":" + security.number("runAsGroup") : "");
  }

  private static List<String> groups(Tree security) {
    List<?> more = security.get("supplementalGroups") instanceof List<?> list ? list : List.of();
    return Stream.concat(Stream.ofNullable(security.get("fsGroup")), more.stream())
        .map(Object::toString)
        .toList();
  }

  /**
   * Returns what makes the kernel kill a container sooner, by the pod's quality of service.
   *
   * <p>A sidecar counts only with its own request. Kubernetes also protects it at least as well as
   * the pod's main containers.
   */
  private static long oomScoreAdjustment(Tree pod, Tree container, long nodeMemoryBytes) {
    String quality = pod.text("status.qosClass");
    if (quality.equals("Guaranteed")
        || pod.text("spec.priorityClassName").equals("system-node-critical")) {
      return -997;
    }
    double request = Quantity.parse(container.text("resources.requests.memory")).units();
    return quality.equals("BestEffort")
        ? 1000
        : Math.clamp(1000 - (long) (1000 * request / nodeMemoryBytes), 3, 999);
  }

  private static String hostname(Tree pod, String node) {
    String name = pod.flag("spec.hostNetwork") ? node : pod.text("spec.hostname", pod.name());
    return name.length() <= MAX_HOSTNAME
        ? name
        : name.substring(0, MAX_HOSTNAME).replaceFirst("[-.]+$", "");
  }

  /**
   * Returns the files that the containers of a pod have in {@code /etc}, by name.
   *
   * <p>A pod with {@code hostNetwork} gets them too, because a simulated node has none. In
   * Kubernetes it gets the node's {@code /etc/hosts}.
   */
  static SortedMap<String, String> nameFiles(Tree pod, String address, String node) {
    String name = hostname(pod, node);
    String domain = pod.namespace() + ".svc.cluster.local";
    var hosts =
        new StringBuilder(
            """
            # Kubernetes-managed hosts file.
            127.0.0.1\tlocalhost
            ::1\tlocalhost ip6-localhost ip6-loopback
            fe00::0\tip6-localnet
            fe00::0\tip6-mcastprefix
            fe00::1\tip6-allnodes
            fe00::2\tip6-allrouters
            """);
    hosts
        .append(address)
        .append('\t')
        .append(
            pod.has("spec.subdomain")
                ? name + "." + pod.text("spec.subdomain") + "." + domain + "\t"
                : "")
        .append(name)
        .append('\n');
    if (pod.has("spec.hostAliases")) {
      hosts.append("\n# Entries added by HostAliases.\n");
    }
    pod.trees("spec.hostAliases")
        .forEach(alias ->
            hosts
                .append(alias.text("ip"))
                .append('\t')
                .append(String.join("\t", alias.texts("hostnames")))
                .append('\n'));
    String resolver =
        PodTraffic.usesClusterNames(pod)
            ? "search "
                + domain
                + " svc.cluster.local cluster.local\nnameserver 10.96.0.10\noptions ndots:5\n"
            : "nameserver 192.168.99.254\n";
    return new TreeMap<>(Map.of("hosts", hosts.toString(), "resolv.conf", resolver));
  }
}
