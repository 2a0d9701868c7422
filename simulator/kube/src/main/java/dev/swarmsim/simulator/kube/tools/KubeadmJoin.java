package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.etcd.EtcdError;
import dev.swarmsim.kubernetes.etcd.EtcdPeer;
import dev.swarmsim.kubernetes.etcd.MemberChange;
import dev.swarmsim.kubernetes.etcd.MemberTable;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.etcd.EtcdFlags;
import dev.swarmsim.simulator.kube.etcd.EtcdMember;
import dev.swarmsim.simulator.kube.etcd.EtcdPod;
import dev.swarmsim.simulator.kube.kubeadm.KubeadmFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * {@code kubeadm join}, with its phases in their real order. A control plane joins etcd as a
 * learner.
 */
final class KubeadmJoin {
  /** kubeadm's default for {@code timeouts.discovery} and {@code timeouts.tlsBootstrap}. */
  private static final long DISCOVERY_NANOS = 5 * Times.MINUTE;

  /** kubeadm's default for {@code timeouts.controlPlaneComponentHealthCheck}. */
  private static final long HEALTH_NANOS = 4 * Times.MINUTE;

  private static final String PHASE = "error execution phase ";

  private final ToolRun run;
  private final String machine;
  private final boolean controlPlane;
  private final KubeadmClient cluster;

  private KubeadmJoin(ToolRun run) {
    this.run = run;
    this.machine = run.machine();
    this.controlPlane = run.line().isOn("control-plane");
    this.cluster = new KubeadmClient(run, servers(run));
  }

  static CompletableFuture<?> run(ToolRun run) {
    return new KubeadmJoin(run).join();
  }

  /** An endpoint that names no machine stands for a load balancer before all control planes. */
  private static List<String> servers(ToolRun run) {
    List<String> operands = run.line().operands();
    if (operands.size() > 1) {
      throw new ToolException("accepts at most 1 arg(s), received " + operands.size());
    }
    Optional<String> named =
        operands.stream()
            .findFirst()
            .flatMap(endpoint -> run.etcd().urls().machine(endpoint.split(":", -1)[0]));
    if (named.isEmpty()
        && !operands.isEmpty()
        && !operands.getFirst().startsWith(KubeadmFiles.BALANCER + ":")) {
      run.note(
          operands.getFirst()
              + " is no machine, so it stands for a load balancer before the control planes");
    }
    boolean isKnown =
        named.isPresent()
            || operands.stream().anyMatch(one -> one.startsWith(KubeadmFiles.BALANCER + ":"));
    if (isKnown && !operands.getFirst().endsWith(":6443") && run.checksCredentials()) {
      throw new ToolException(
          PHASE
              + "preflight: couldn't validate the identity of the API Server: dial tcp %s: connect: connection refused"
                  .formatted(operands.getFirst()));
    }
    return named.map(List::of).orElse(run.cluster().controlPlanes());
  }

  private CompletableFuture<?> join() {
    var tokens = new KubeadmTokens(run, cluster);
    tokens.checkFlags();
    preflight();
    cluster.announceConfiguration("preflight");
    return KubeadmClient.wrapped(
            PHASE + "preflight: couldn't validate the identity of the API Server",
            run.retry(
                    DISCOVERY_NANOS,
                    () -> cluster.readConfiguration().thenCompose(_ -> tokens.checkToken()))
                .thenRun(tokens::checkAuthority))
        .thenCompose(_ -> controlPlane ? tokens.checkCertificates() : ToolRun.done())
        .thenCompose(_ -> controlPlane ? checkEtcd() : ToolRun.done())
        .thenCompose(_ -> requireFreeName())
        .thenCompose(_ -> controlPlane ? joinEtcd() : startWorker())
        .thenCompose(_ ->
            KubeadmClient.wrapped(
                PHASE + "kubelet-wait-bootstrap", run.retry(DISCOVERY_NANOS, this::registerNode)))
        .thenCompose(_ -> awaitControlPlane())
        .thenRun(() ->
            run.print(
                controlPlane
                    ? "\n"
                        + "This node has joined the cluster and a new control plane instance"
                        + " was created."
                    : "\nThis node has joined the cluster."));
  }

  private void preflight() {
    run.print("[preflight] Running pre-flight checks");
    if (controlPlane && run.cluster().nodes().stream().anyMatch(KubeNode::isManaged)) {
      throw new ToolException(
          "the provider manages this cluster's control plane, and no other can join it");
    }
    var errors = new ArrayList<String>();
    KubeNode node = run.node();
    boolean configured =
        node.kubeadm()
            .map(own -> own.files().read(KubeadmFiles.KUBELET_CONF).isPresent())
            .orElse(node.role() != KubeNode.Role.NONE);
    if (configured && !node.isReplaced()) {
      errors.add(
          "FileAvailable--etc-kubernetes-kubelet.conf]: /etc/kubernetes/kubelet.conf already"
              + " exists");
    }
    if (controlPlane && node.etcdPod().hasData(EtcdFlags.DEFAULT_DATA_DIR)) {
      errors.add("DirAvailable--var-lib-etcd]: /var/lib/etcd is not empty");
    }
    if (!errors.isEmpty()) {
      run.warn("[preflight] Some fatal errors occurred:");
      errors.forEach(error -> run.warn("\t[ERROR " + error));
      run.advise(
          "run kubeadm reset --force first"
              + (node.etcdPod().group().isEmpty()
                      && node.etcdPod().copiesOfCluster().findAny().isEmpty()
                  ? ""
                  : ", but copy each data directory of etcd before that: a reset deletes it, and it"
                      + " may be the only copy"));
      throw new ToolException(PHASE + "preflight: preflight checks failed");
    }
  }

  /** Each voter that has ever started must respond, so a dead one blocks every join. */
  private CompletableFuture<Void> checkEtcd() {
    run.print("[check-etcd] Checking that the etcd cluster is healthy");
    return KubeadmClient.wrapped(
        PHASE + "check-etcd: etcd cluster is not healthy",
        run.retry(
            KubeadmClient.ETCD_NANOS, () -> cluster.etcd().read().thenCompose(this::askVoters)));
  }

  private CompletableFuture<Void> askVoters(EtcdMember member) {
    CompletableFuture<Void> asked = ToolRun.done();
    for (EtcdPeer voter : member.table().voters()) {
      if (!voter.clientUrl().isEmpty()) {
        String error =
            "failed to dial endpoint %s with maintenance client".formatted(voter.clientUrl());
        asked =
            asked
                .thenCompose(_ ->
                    KubeadmClient.wrapped(error, cluster.etcd().only(voter.clientUrl()).connect()))
                .thenRun(() -> {});
      }
    }
    return asked;
  }

  /** The kubelet of a replaced machine has registered by itself, so its node does not count. */
  private CompletableFuture<Void> requireFreeName() {
    return KubeadmClient.wrapped(
        PHASE + "kubelet-start",
        cluster
            .send(ApiRequest.get(ApiKind.NODE, "", machine))
            .thenAccept(found -> {
              if (found.succeeded()
                  && Conditions.holds(found.body(), "Ready")
                  && !run.node().isReplaced()) {
                throw new ToolException(
                    "a Node with name \"%s\" and status \"Ready\" already exists in the cluster. You must delete the existing Node or change the name of this new joining Node"
                        .formatted(machine));
              }
              run.print("[kubelet-start] Starting the kubelet");
            }));
  }

  private CompletableFuture<Void> startWorker() {
    start(KubeNode.Role.WORKER, () -> {});
    return ToolRun.done();
  }

  private void start(KubeNode.Role role, Runnable install) {
    List<String> programs =
        run.node().programs().stream().filter(program -> !program.equals(KubeNode.ENGINE)).toList();
    run.cluster()
        .restart(
            machine,
            programs,
            () -> {
              install.run();
              run.cluster().assign(machine, role);
            });
  }

  private CompletableFuture<Void> joinEtcd() {
    return KubeadmClient.wrapped(
        PHASE + "etcd-join: error creating local etcd static pod manifest file",
        run.retry(
                KubeadmClient.ETCD_NANOS, () -> cluster.etcd().read().thenCompose(this::addLearner))
            .thenApply(this::startEtcd)
            .thenCompose(self -> run.retry(KubeadmClient.ETCD_NANOS, () -> promote(self))));
  }

  /** A member that has this peer URL already is taken over. */
  private CompletableFuture<EtcdMember> addLearner(EtcdMember member) {
    return own(member.table()).isPresent()
        ? CompletableFuture.completedFuture(member)
        : cluster
            .etcd()
            .change(
                MemberChange.Kind.ADD,
                EtcdConnection.newPeer(run, run.etcd().urls().peerUrl(machine), true));
  }

  private Optional<EtcdPeer> own(MemberTable table) {
    String url = run.etcd().urls().peerUrl(machine);
    return table.members().stream().filter(peer -> peer.peerUrl().equals(url)).findFirst();
  }

  private EtcdPeer startEtcd(EtcdMember member) {
    EtcdPeer self =
        own(member.table()).orElseThrow(() -> new ToolException(EtcdError.NOT_FOUND.message()));
    run.print("[etcd] Announced new etcd member joining to the existing etcd cluster");
    run.print("[etcd] Creating static Pod manifest for \"etcd\"");
    EtcdPod pod = run.node().etcdPod();
    start(
        KubeNode.Role.CONTROL_PLANE,
        () -> {
          pod.certificates().renew();
          pod.install(
              pod.defaultFlags()
                  .joining(MemberCommands.initialCluster(member.table(), self, machine)));
        });
    return self;
  }

  private CompletableFuture<Void> promote(EtcdPeer self) {
    return cluster
        .etcd()
        .read()
        .thenCompose(member ->
            member.table().member(self.id()).filter(peer -> !peer.learner()).isPresent()
                ? ToolRun.done()
                : cluster.etcd().promote(self).thenRun(() -> {}));
  }

  /** Waits for the node, and marks that of a control plane, which may be left from a worker. */
  private CompletableFuture<Void> registerNode() {
    return cluster
        .send(ApiRequest.get(ApiKind.NODE, "", machine))
        .thenApply(KubeadmClient::body)
        .thenCompose(node ->
            !controlPlane || node.labels().get(Nodes.CONTROL_PLANE) != null
                ? ToolRun.done()
                : cluster
                    .send(
                        ApiRequest.update(
                            ApiKind.NODE,
                            node.withLabel(Nodes.CONTROL_PLANE, "")
                                .plus(
                                    "spec.taints", Nodes.taint(Nodes.CONTROL_PLANE, "NoSchedule"))))
                    .thenAccept(KubeadmClient::body));
  }

  /** Waits for the programs that the kubelet starts, if it is the one that does. */
  private CompletableFuture<Void> awaitControlPlane() {
    if (!controlPlane || !run.cluster().hasStaticPods()) {
      return ToolRun.done();
    }
    run.print(
        "[control-plane-check] Waiting for healthy control plane components. This can take up to"
            + " 4m0s");
    return run.retry(
        HEALTH_NANOS,
        () -> {
          if (!run.node().kubeadm().orElseThrow().containers().health().servesRequests()) {
            throw new ToolException(PHASE + "wait-control-plane: kube-apiserver check failed");
          }
          return ToolRun.done();
        });
  }
}
