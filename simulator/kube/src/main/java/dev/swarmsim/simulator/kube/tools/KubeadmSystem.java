package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.container.files.UnixPaths;
import dev.swarmsim.simulator.container.shell.FileAccessException;
import dev.swarmsim.simulator.container.shell.MachineProgram;
import dev.swarmsim.simulator.container.tool.ContainerNetwork;
import dev.swarmsim.simulator.container.tool.HttpReply;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.KubeadmNode;
import dev.swarmsim.simulator.kube.etcd.EtcdException;
import dev.swarmsim.simulator.kube.etcd.EtcdPod;
import dev.swarmsim.simulator.kube.kubeadm.Credentials;
import dev.swarmsim.simulator.kube.kubeadm.KubeadmFiles;
import dev.swarmsim.simulator.kube.kubeadm.KubeletConfig;
import dev.swarmsim.simulator.kube.kubeadm.ManifestDirectory;
import dev.swarmsim.simulator.kube.kubeadm.PlaneContainer;
import dev.swarmsim.simulator.kube.kubeadm.PlaneHealth;
import dev.swarmsim.simulator.kube.kubeadm.PlaneLaunch;
import dev.swarmsim.simulator.kube.kubeadm.PlaneProgram;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.run.cluster.MachineSystem;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the shell of a machine has if kubelets run the control plane. */
public record KubeadmSystem(KubeSoftware cluster, String machine) implements MachineSystem {
  private static final long LOCAL_NANOS = 100_000;

  private static final Pattern ABSENT_OBJECT =
      Pattern.compile(
          "(?:^|[/=])(kubeadm-config|kubelet-config|kube-proxy|coredns|kube-dns|kubeadm:[a-z-]+)$");

  private KubeNode node() {
    return cluster.node(machine);
  }

  private KubeadmNode own() {
    return node().kubeadm().orElseThrow();
  }

  /**
   * Runbooks restore to any name in {@code /var/lib}, so all are free but those of other programs.
   */
  @Override
  public boolean simulates(String path) {
    return UnixPaths.isIn(path, KubeadmFiles.DIRECTORY)
        || path.matches(
            "/etc/etcd.*|/etc/cni(/.*)?|/var/log/(pods|containers)(/.*)?|/var/lib/kubelet/config\\.yaml[^/]*")
        || path.matches("/var/lib/(?!(apt|cni|containerd|docker|dpkg|kubelet|systemd)(/|$)).+");
  }

  @Override
  public String exported(String content) {
    try {
      return cluster
          .etcd()
          .find(machine)
          .flatMap(EtcdPod::files)
          .map(files -> files.exported(content))
          .orElse(content);
    } catch (EtcdException failed) {
      throw new FileAccessException(failed.getMessage());
    }
  }

  @Override
  public List<String> notesOn(Collection<String> changed) {
    return changed.stream().flatMap(this::notesOn).distinct().toList();
  }

  private Stream<String> notesOn(String path) {
    KubeadmFiles files = own().files();
    if (own()
        .manifests()
        .filter(directory -> ManifestDirectory.isManifest(directory, path))
        .isPresent()) {
      try {
        return PlaneLaunch.notesOn(files, ManifestDirectory.read(files, path)).stream();
      } catch (IllegalArgumentException unusable) {
        // The effect of a missing or broken manifest is simulated.
        return Stream.empty();
      }
    } else if (path.equals(KubeadmFiles.KUBELET_CONFIG)) {
      return KubeletConfig.ignoredFields(files.read(path).orElse("")).stream()
          .map(field -> "the effect of %s on the kubelet is not simulated".formatted(field));
    } else if (path.startsWith(Credentials.DIRECTORY)
        && node().role() == KubeNode.Role.CONTROL_PLANE) {
      return Stream.of(
          "the control plane reads %s only when a program starts, and a file there keeps its role if it is renamed"
              .formatted(Credentials.DIRECTORY));
    } else if (UnixPaths.isIn(path, "/etc/cni")) {
      return Stream.of("the network of pods does not depend on /etc/cni here");
    } else if (path.matches("/etc/kubernetes/(scheduler|controller-manager)\\.conf")) {
      return Stream.of(
          "the scheduler and the controller manager need a valid kubeconfig when they start, but"
              + " its server and user are not simulated");
    }
    return Stream.empty();
  }

  @Override
  public Optional<String> noteOnCommand(String client, List<String> arguments) {
    if (client.equals("kubectl")) {
      return arguments.stream()
          .flatMap(word -> ABSENT_OBJECT.matcher(word).results())
          .findFirst()
          .map(name -> "kubeadm also creates %s, which is no object here".formatted(name.group(1)));
    }
    boolean lists =
        client.equals("docker")
            && String.join(" ", arguments).matches("(ps|container (ls|ps|list))( .*)?");
    return Optional.of("docker does not list the control plane; use crictl ps")
        .filter(_ -> lists && node().role() == KubeNode.Role.CONTROL_PLANE);
  }

  @Override
  public Optional<Gap> absent(String client, String name) {
    if (client.equals("kubectl")) {
      return noteOnCommand(client, List.of(name)).map(Gap::new);
    }
    return own().containers().all().stream()
        .filter(one -> !name.isEmpty() && one.id().startsWith(name))
        .findFirst()
        .map(one ->
            new Gap("docker does not see the container of %s; use crictl".formatted(one.name())));
  }

  @Override
  public Map<String, MachineProgram> programs() {
    return Map.of(
        "crictl", call -> new Crictl(call, node()).run(),
        "journalctl", call -> new ProcessPrograms(call, node()).journal(),
        "pgrep", call -> new ProcessPrograms(call, node()).pgrep(),
        "ps", call -> new ProcessPrograms(call, node()).ps());
  }

  @Override
  public boolean keepsFailing(String service) {
    return service.equals(KubeNode.KUBELET) && own().kubeletError().isPresent();
  }

  @Override
  public Optional<ContainerNetwork.Attempt> connect(String address, int port) {
    boolean loopback = address.startsWith("127.");
    Optional<String> target = loopback ? Optional.of(machine) : machineAt(address, port);
    if (target.isEmpty()
        || Stream.of(PlaneProgram.values()).noneMatch(program -> program.healthPort() == port)) {
      return Optional.empty();
    }
    KubeNode other = cluster.node(target.get());
    if (other != node()
        && (!other.host().machine().powered() || !cluster.reachesApi(machine, target.get()))) {
      return Optional.of(new ContainerNetwork.Dropped());
    }
    PlaneHealth health = other.kubeadm().orElseThrow().containers().health();
    return Optional.of(
        health
            .listener(port)
            .filter(server -> loopback || server.program() == PlaneProgram.API_SERVER)
            .<ContainerNetwork.Attempt>map(server ->
                new ContainerNetwork.Accepted(
                    LOCAL_NANOS, call -> Optional.of(respond(health, server, call.target()))))
            .orElseGet(ContainerNetwork.Reset::new));
  }

  private Optional<String> machineAt(String address, int port) {
    if (!address.equals(KubeadmFiles.BALANCER) || port != PlaneProgram.API_SERVER.healthPort()) {
      return cluster.network().machine(address).map(PodHost::name);
    }
    List<String> servers = cluster.controlPlanes();
    return servers.stream()
        .filter(name -> cluster.node(name).apiServer().isPresent())
        .findFirst()
        .or(() -> servers.stream().findFirst());
  }

  private static HttpReply respond(PlaneHealth health, PlaneContainer server, String target) {
    if (!PlaneHealth.isHealthPath(target)) {
      throw new IllegalArgumentException(
          "of %s, only /livez, /readyz and the like are simulated; use its own client"
              .formatted(server.program().command()));
    }
    return health.respond(server, target);
  }
}
