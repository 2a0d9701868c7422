package dev.swarmsim.simulator.kube.plugin;

import dev.swarmsim.kubernetes.etcd.EtcdPeer;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.KubeadmNode;
import dev.swarmsim.simulator.kube.diagram.PodNames;
import dev.swarmsim.simulator.kube.etcd.EtcdFlags;
import dev.swarmsim.simulator.kube.kubeadm.PlaneProgram;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.kube.plane.ApiServerProcess;
import dev.swarmsim.simulator.kube.plane.UserWrites;
import dev.swarmsim.simulator.kube.wire.MessagePort;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.run.cluster.Asset;
import dev.swarmsim.simulator.run.cluster.Asset.Aspect;
import dev.swarmsim.simulator.run.cluster.ClusterAudit;
import dev.swarmsim.simulator.run.cluster.ClusterAudit.Defect;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Audits a Kubernetes cluster: lists the assets that a repair should keep, and the defects. */
record KubeAudit(KubeSoftware cluster) implements ClusterAudit {
  private static final String RESTARTED = "kubectl.kubernetes.io/restartedAt";

  /** Fields that are no settings: they have their own aspect, or the cluster fills them in. */
  private static final List<String> NO_SETTINGS =
      List.of(
          "metadata",
          "status",
          "spec.replicas",
          "spec.ports",
          "spec.nodeName",
          "spec.volumeName",
          "spec.claimRef");

  @Override
  public List<Asset> assets() {
    var assets = new ArrayList<Asset>();
    for (ApiKind kind : ApiKind.values()) {
      for (Tree object : cluster.objects().all(kind)) {
        if (kind != ApiKind.NODE
            && (kind == ApiKind.STORAGE_CLASS || UserWrites.isOfUser(kind, object))
            && !object.isDeleting()
            && !Pods.isMirror(object)
            && !object.has("spec.ttlSecondsAfterFinished")) {
          addObject(object, assets);
        }
      }
    }
    cluster.objects().all(ApiKind.NODE).forEach(node -> addNode(node, assets));
    return assets;
  }

  private static String nameOf(Tree object) {
    return object.namespace().matches("|default") ? object.name() : object.key();
  }

  private void addObject(Tree object, List<Asset> assets) {
    String kind = object.text("kind").toLowerCase(Locale.ROOT);
    String name = nameOf(object);
    assets.add(Asset.of(kind, name, Aspect.IDENTITY, List.of(object.uid())));
    if (kind.equals("service")) {
      assets.add(Asset.of(kind, name, Aspect.PORTS, object.trees("spec.ports")));
    }
    if (object.has("spec.replicas") || kind.equals("daemonset")) {
      // Require no replicas if an autoscaler or the number of nodes decides the count.
      int replicas = isAutoscaled(object) ? 0 : object.count("spec.replicas");
      assets.add(Asset.of(kind, name, Aspect.REPLICAS, replicas));
    }
    assets.add(Asset.of(kind, name, Aspect.SETTINGS, settings(object)));
    assets.add(Asset.of(kind, name, Aspect.LABELS, labels(object)));
  }

  private boolean isAutoscaled(Tree workload) {
    return cluster.objects().in(ApiKind.AUTOSCALER, workload.namespace()).stream()
        .map(one -> one.tree("spec.scaleTargetRef"))
        .anyMatch(target ->
            target.text("name").equals(workload.name())
                && target.text("kind").equals(workload.text("kind")));
  }

  private static List<String> labels(Tree object) {
    return object.labels().keys().stream()
        .map(key -> key + "=" + object.labels().value(key))
        .toList();
  }

  /** Returns an object's settings, without the annotation that {@code rollout restart} sets. */
  private static List<Tree> settings(Tree object) {
    Tree rest = object;
    for (String path : NO_SETTINGS) {
      rest = rest.without(path);
    }
    Tree annotations = rest.tree("spec.template").annotations().put(RESTARTED, null);
    return List.of(
        rest.without("spec.template.metadata.annotations").put("annotations", annotations));
  }

  /** Adds a node's assets. Its uid is left out, since a machine that rejoins is the same node. */
  private static void addNode(Tree node, List<Asset> assets) {
    boolean isTainted =
        Nodes.taints(node).stream()
            .anyMatch(taint ->
                !List.of(Nodes.NOT_READY, Nodes.UNREACHABLE).contains(taint.text("key"))
                    && !taint.text("effect").equals("PreferNoSchedule"));
    // The node controller sets and removes the taints with this prefix.
    List<String> taints =
        Nodes.taints(node).stream()
            .filter(taint -> !taint.text("key").startsWith("node.kubernetes.io/"))
            .map(
                taint -> taint.text("key") + "=" + taint.text("value") + ":" + taint.text("effect"))
            .toList();
    assets.add(Asset.of("node", node.name(), Aspect.IDENTITY, 0));
    assets.add(
        Asset.of(
            "node",
            node.name(),
            Aspect.AVAILABILITY,
            isTainted || node.flag("spec.unschedulable") ? 0 : 1));
    assets.add(Asset.of("node", node.name(), Aspect.LABELS, labels(node)));
    assets.add(Asset.of("node", node.name(), Aspect.TAINTS, taints));
  }

  @Override
  public List<String> programs() {
    return cluster.nodes().stream()
        .filter(node -> node.kubeadm().isPresent())
        .flatMap(node ->
            Stream.of(PlaneProgram.values())
                .map(program -> node.host().name() + "/" + program.command()))
        .toList();
  }

  @Override
  public List<Defect> defects() {
    var defects = new ArrayList<Defect>();
    for (KubeNode node : cluster.nodes()) {
      if (node.role() != KubeNode.Role.NONE) {
        defectOf(node).ifPresent(text -> defects.add(new Defect(node.host().name(), text)));
        node.kubeadm().ifPresent(own -> addDefectsOfFiles(node, own, defects));
      }
    }
    for (String program : List.of(KubeNode.SCHEDULER, KubeNode.CONTROLLER_MANAGER)) {
      if (cluster.leaderOf(program).isEmpty()) {
        defects.add(new Defect("", "no %s holds the lease".formatted(program)));
      }
    }
    if (cluster.etcd().shown().table().members().stream().anyMatch(EtcdPeer::learner)) {
      defects.add(new Defect("control-planes", "etcd has a member that does not vote"));
    }
    cluster.objects().all(ApiKind.POD).forEach(pod -> defectOfPod(pod).ifPresent(defects::add));
    for (Tree service : cluster.objects().all(ApiKind.SERVICE)) {
      String name = nameOf(service);
      defectOfService(service)
          .ifPresent(text -> defects.add(new Defect(name, "service %s %s".formatted(name, text))));
    }
    return defects;
  }

  private Optional<String> defectOf(KubeNode node) {
    String name = node.host().name();
    Optional<String> stopped =
        node.programs().stream().filter(program -> !runs(node, program)).findFirst();
    Optional<String> misled =
        node.apiServer().flatMap(server -> server.misledClients().stream().findFirst());
    if (stopped.isPresent()) {
      return Optional.of("%s does not run on %s".formatted(stopped.get(), name));
    } else if (node.apiServer().filter(ApiServerProcess::isStale).isPresent()) {
      return Optional.of("the API server on %s has a stale cache".formatted(name));
    } else if (misled.isPresent()) {
      return Optional.of("the %s has a stale cache".formatted(MessagePort.programAt(misled.get())));
    } else if (node.apiServer().filter(ApiServerProcess::forbidsAdmin).isPresent()) {
      return Optional.of(
          "the API server on %s forbids the administrator's requests".formatted(name));
    } else if (node.hasEtcd() && cluster.etcd().isStray(name)) {
      return Optional.of("etcd on %s is no member of this cluster".formatted(name));
    } else if (node.hasEtcd()
        && node.etcdPod().flags().filter(flags -> flags.isOn(EtcdFlags.FORCE)).isPresent()) {
      return Optional.of(
          "etcd on %s would drop all other members at its next start".formatted(name));
    }
    return Optional.empty();
  }

  /** Adds the defects that show only at the next restart, or whose effect is not simulated. */
  private static void addDefectsOfFiles(KubeNode node, KubeadmNode own, List<Defect> defects) {
    String name = node.host().name();
    own.files()
        .missingFile(node.role() == KubeNode.Role.CONTROL_PLANE)
        .ifPresent(path -> defects.add(new Defect(name, name + " lacks " + path)));
    for (PlaneProgram program : PlaneProgram.values()) {
      own.containers()
          .running(program)
          .flatMap(container -> container.launch().notes().stream().findFirst())
          .ifPresent(note ->
              defects.add(
                  new Defect(
                      name + "/" + program.command(),
                      "%s on %s may not work as before: %s"
                          .formatted(program.command(), name, note))));
    }
    if (node.hasEtcd()) {
      node.etcdPod()
          .flags()
          .map(flags -> flags.text(EtcdFlags.DATA_DIR))
          .filter(directory -> directory.matches("/(tmp|var/tmp|run|dev/shm)(/.*)?"))
          .ifPresent(directory ->
              defects.add(
                  new Defect(
                      name + "/etcd",
                      "etcd on %s has its data in the temporary directory %s"
                          .formatted(name, directory))));
    }
  }

  /**
   * Returns whether a program runs. A kubelet that exits at each start does not, although it has a
   * process, which stands for its systemd unit.
   */
  private static boolean runs(KubeNode node, String program) {
    return node.isLive(program)
        && !(program.equals(KubeNode.KUBELET)
            && node.kubeadm().flatMap(KubeadmNode::kubeletError).isPresent());
  }

  /**
   * Reports a pod that is not ready. A job's pods are exempt, since they come and go. So are the
   * pods on a machine that is off, which is already a defect of that machine.
   */
  private Optional<Defect> defectOfPod(Tree pod) {
    String node = Pods.node(pod);
    boolean isFine =
        Pods.isFinished(pod)
            || Pods.isReady(pod)
            || Owners.controller(pod).text("kind").equals("Job");
    if (isFine || (!node.isEmpty() && cluster.node(node) != null && !cluster.facts().up(node))) {
      return Optional.empty();
    }
    String workload = PodNames.qualified(pod.namespace(), PodHost.workload(pod));
    return Optional.of(
        new Defect(
            cluster.isPlanePod(pod) ? node : workload,
            "pod %s is not ready".formatted(nameOf(pod))));
  }

  /**
   * Reports a service without endpoints, or with a port on which its pods do not listen. Network
   * policies are ignored, since nothing says which pods should reach a service.
   */
  private Optional<String> defectOfService(Tree service) {
    boolean hasEndpoint = false;
    for (Tree slice : cluster.objects().ownedBy(ApiKind.ENDPOINT_SLICE, service.uid())) {
      for (Tree endpoint : slice.trees("endpoints")) {
        if (endpoint.isOff("conditions.ready")) {
          continue;
        }
        hasEndpoint = true;
        for (Tree port : slice.trees("ports")) {
          if (port.text("protocol", "TCP").equals("TCP")
              && endpoint.texts("addresses").stream()
                  .anyMatch(address -> cluster.network().refuses(address, port.count("port")))) {
            return Optional.of(
                "leads to port %s, on which its pod does not listen".formatted(port.count("port")));
          }
        }
      }
    }
    return hasEndpoint || !service.has("spec.selector")
        ? Optional.empty()
        : Optional.of("has no endpoints");
  }

  @Override
  public Optional<CommandClient.Result> read(String command) {
    return new DetachedApi(cluster).run(command);
  }
}
