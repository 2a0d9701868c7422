package dev.swarmsim.simulator.kube.node;

import dev.swarmsim.kubernetes.api.ApiClient;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.kubelet.Kubelet;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineInfo;
import dev.swarmsim.simulator.kube.kubeadm.KubeadmFiles;
import dev.swarmsim.simulator.kube.kubeadm.ManifestDirectory;
import dev.swarmsim.simulator.kube.kubeadm.ProgramLog;
import dev.swarmsim.simulator.kube.wire.KubeMessage;
import dev.swarmsim.simulator.kube.wire.MessagePort;
import dev.swarmsim.simulator.kube.wire.ProcessTimers;
import dev.swarmsim.simulator.kube.wire.RemoteApiClient;
import dev.swarmsim.simulator.kubectl.ApiEndpoint;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.SimProcess;
import dev.swarmsim.simulator.scenario.NodePlan;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** A kubelet in a process. It also does kube-proxy's work, and answers its pods' DNS queries. */
public final class KubeletProcess implements MessagePort.Receiver {
  /** The version of Kubernetes that is simulated. */
  public static final String VERSION = ApiEndpoint.VERSION;

  private final PodHost host;
  private final boolean controlPlane;
  private final RemoteApiClient client;
  private final KubeletStreams streams;
  private final Kubelet kubelet;
  private final Optional<ManifestDirectory> manifests;

  /**
   * What a kubelet has under kubeadm.
   *
   * @param manifests the directory of its static pods
   * @param servers takes the place of the load balancer
   * @param refused present if it is known at once whether the server's port is closed
   */
  public record Kubeadm(
      KubeadmFiles files,
      Optional<String> manifests,
      ProgramLog journal,
      Supplier<List<String>> servers,
      Optional<BooleanSupplier> refused,
      BiConsumer<ApiRequest, ApiResult> onFailure) {}

  /**
   * Starts the kubelet. Call it on the process.
   *
   * @param servers the addresses of the API servers, in the order in which they are tried
   * @param engine supplies the machine's Engine while it runs
   */
  public KubeletProcess(
      Infrastructure infrastructure,
      PodHost host,
      SimProcess process,
      Supplier<List<String>> servers,
      boolean controlPlane,
      Supplier<Optional<Engine>> engine,
      Optional<Kubeadm> kubeadm,
      Optional<PlaneStreams.Tools> tools) {
    this.host = host;
    this.controlPlane = controlPlane;
    var timers = new ProcessTimers(process);
    var port = new MessagePort(infrastructure, process, MessagePort.KUBELET, this);
    this.client = new RemoteApiClient(port, timers, kubeadm.map(Kubeadm::servers).orElse(servers));
    kubeadm.ifPresent(own -> client.onFailure(own.onFailure()));
    kubeadm
        .flatMap(Kubeadm::refused)
        .ifPresent(refused -> {
          client.backOffWatches(infrastructure.randomNow("kubelet-watches", host.name()));
          client.refusedWhile(refused);
        });
    this.streams = new KubeletStreams(host, port, process, timers, engine, tools);
    this.kubelet =
        new Kubelet(
            node(),
            host.imported()
                .<ApiClient>map(node -> new CatchingUpClient(client, timers, node))
                .orElse(client),
            timers,
            infrastructure.randomNow("kubelet", host.name()),
            kubeadm.isPresent()
                ? new KubeadmRuntime(
                    infrastructure, host, process, timers, engine, kubeadm.get().journal())
                : new DockerRuntime(infrastructure, host, process, timers, engine),
            host.routes());
    this.manifests =
        kubeadm.flatMap(own ->
            own.manifests()
                .map(path -> new ManifestDirectory(own.files(), path, timers, own.journal())));
    if (kubeadm.isPresent()) {
      var receiver =
          kubelet.runStaticPods(manifests.map(ManifestDirectory::pods).orElse(List.of()));
      manifests.ifPresent(directory -> directory.onChange(receiver));
      manifests.ifPresent(host.files()::watch);
    }
  }

  /** Called when its process has ended. */
  public void ended() {
    manifests.ifPresent(host.files()::unwatch);
  }

  /** Reports the machine's new size or address. Call it on the process. */
  public void resized() {
    kubelet.resize(node());
  }

  private Tree node() {
    Tree simulated = simulatedNode();
    return host.imported().map(node -> node.describe(simulated)).orElse(simulated);
  }

  private Tree simulatedNode() {
    NodePlan plan = host.machine().plan();
    String architecture = plan.host().platform().architecture();
    Tree labels =
        Tree.from(plan.labels())
            .put(Nodes.ZONE, plan.labels().get("zone"))
            .put(Nodes.HOSTNAME, plan.name())
            .put("kubernetes.io/os", "linux")
            .put("kubernetes.io/arch", architecture);
    Tree capacity =
        Tree.of(
            "cpu",
            Quantity.ofMillis(plan.nanoCpus() / 1_000_000).toString(),
            "memory",
            Quantity.ofBytes(plan.memoryBytes()).toString(),
            "ephemeral-storage",
            "20Gi",
            "pods",
            "110");
    Tree info =
        Tree.of(
            "architecture",
            architecture,
            "operatingSystem",
            "linux",
            "osImage",
            "swarmsim",
            "kernelVersion",
            "6.1.0",
            "kubeletVersion",
            VERSION,
            "containerRuntimeVersion",
            "docker://" + EngineInfo.SERVER_VERSION);
    Tree node =
        ApiKind.NODE
            .named("", plan.name())
            .with("metadata.labels", labels)
            .put(
                "status",
                Tree.of(
                    "capacity",
                    capacity,
                    "nodeInfo",
                    info,
                    "addresses",
                    List.of(
                        Tree.of("type", "InternalIP", "address", host.address()),
                        Tree.of("type", "Hostname", "address", plan.name()))))
            .with("status.daemonEndpoints.kubeletEndpoint.Port", MessagePort.KUBELET);
    return controlPlane
        ? node.withLabel(Nodes.CONTROL_PLANE, "")
            .plus("spec.taints", Nodes.taint(Nodes.CONTROL_PLANE, "NoSchedule"))
        : node;
  }

  @Override
  public void received(String from, KubeMessage message) {
    if (message instanceof KubeMessage.ToKubelet request) {
      streams.received(from, request);
    } else {
      client.received((KubeMessage.FromServer) message);
    }
    if (message instanceof KubeMessage.Listed || message instanceof KubeMessage.Changed) {
      // The kubelet's watches fill the routes.
      host.reportChange();
    }
  }

  @Override
  public void lost(String peer) {
    client.lost(peer);
    streams.lost(peer);
  }
}
