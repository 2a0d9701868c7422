package dev.swarmsim.simulator.kube.explain;

import dev.swarmsim.kubernetes.etcd.EtcdPeer;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.etcd.EtcdFlags;
import dev.swarmsim.simulator.kube.etcd.EtcdMember;
import dev.swarmsim.simulator.kube.repair.StaleCache;
import dev.swarmsim.simulator.kube.wire.MessagePort;
import dev.swarmsim.simulator.run.explain.Conclusion;
import dev.swarmsim.simulator.run.explain.Quantities;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains etcd's membership, expired certificates, and what a restore has left behind. */
record MemberReasons(KubeSoftware cluster) {

  private List<EtcdPeer> members() {
    return cluster.etcd().shown().table().members();
  }

  String name(EtcdPeer member) {
    return cluster.etcd().urls().peerMachine(member.peerUrl()).orElse(member.peerUrl());
  }

  /**
   * Returns why a running API server does not serve the cluster, if its own etcd or certificate is
   * the cause.
   */
  Optional<String> ofServer(String name) {
    KubeNode node = cluster.node(name);
    Optional<EtcdMember> member = node.etcd();
    if (!node.etcdPod().certificates().areValid()) {
      return Optional.of("its certificates have expired, so no client connects");
    } else if (node.etcdExit().isPresent()) {
      return Optional.of("its etcd exits at each start: " + node.etcdExit().get());
    } else if (member.filter(one -> one.group() != cluster.etcd().shown()).isPresent()) {
      return Optional.of("its member of etcd belongs to another cluster, with other objects");
    }
    return member
        .filter(EtcdMember::isLearner)
        .map(_ -> "its member of etcd is a learner, which serves no request");
  }

  /** Returns lines about the members that are not ordinary voters, and about given-up writes. */
  Stream<String> describe() {
    var lines = new ArrayList<String>();
    for (EtcdPeer member : members()) {
      if (!member.isStarted()) {
        lines.add(
            "etcd has added %s, which has never started%s"
                .formatted(name(member), member.learner() ? "" : ", but counts as a voter"));
      } else if (member.learner()) {
        lines.add(
            "%s is a learner of etcd, and has no vote until it is promoted"
                .formatted(name(member)));
      }
    }
    cluster.etcdMachines().stream()
        .filter(cluster.etcd()::isStray)
        .forEach(name ->
            lines.add(
                "etcd on %s belongs to a separate cluster, which no API server uses"
                    .formatted(name)));
    cluster.events().abandoned().ifPresent(writes -> lines.add(writes.describe()));
    return lines.stream();
  }

  /** Returns the effect of expired certificates, in files or in running programs. */
  Optional<Conclusion> ofCertificates() {
    List<String> expired =
        cluster.controlPlanes().stream()
            .filter(name -> !cluster.node(name).etcdPod().certificates().areValid())
            .toList();
    if (!expired.isEmpty()) {
      return Optional.of(
          new Conclusion(
              "the certificates of %s have expired, so kubectl, the scheduler and the controllers are rejected there; containers keep running"
                  .formatted(Quantities.names(expired)),
              "kubeadm's certificates last one year",
              "run kubeadm certs renew all there, and restart the programs of the control plane"));
    }
    List<String> outdated =
        cluster.controlPlanes().stream()
            .flatMap(name ->
                Stream.of(MessagePort.CONTROLLER_MANAGER, MessagePort.SCHEDULER)
                    .map(port -> name + ":" + port)
                    .filter(cluster.node(name).etcdPod().certificates()::isOutdatedIn))
            .map(MessagePort::programAt)
            .toList();
    return outdated.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Conclusion(
                "the old certificate is still in use by the " + Quantities.names(outdated),
                "the scheduler and the controller manager read their certificate only when they"
                    + " start",
                "restart them"));
  }

  Stream<Conclusion> conclusions() {
    Optional<Conclusion> emptyStart = EmptyStart.of(cluster).map(EmptyStart::conclusion);
    return Stream.concat(
        Stream.of(
                ofCertificates(),
                emptyStart.or(this::ofStaleCaches),
                ofPeerUrls().or(this::ofOtherClusters))
            .flatMap(Optional::stream),
        cluster.controlPlanes().stream().flatMap(name -> ofMachine(name).stream()));
  }

  private Optional<Conclusion> ofPeerUrls() {
    List<String> urls =
        members().stream()
            .filter(_ -> members().size() > 1)
            .map(EtcdPeer::peerUrl)
            .filter(url -> cluster.etcd().urls().peerMachine(url).isEmpty())
            .toList();
    return urls.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Conclusion(
                "no member of etcd can be reached at " + Quantities.names(urls),
                "a member listens at https://ADDRESS:2380, with the address of its machine",
                "correct the URL with etcdctl member update; without a quorum, restore again with"
                    + " the right URLs"));
  }

  /** Returns what keeps the etcd of one control plane out of the cluster, or will do so. */
  private Optional<Conclusion> ofMachine(String name) {
    KubeNode node = cluster.node(name);
    Optional<String> leader = cluster.facts().leader();
    Optional<EtcdPeer> listed =
        members().stream().filter(one -> name(one).equals(name)).findFirst();
    if (!node.host().machine().powered()) {
      return Optional.empty();
    } else if (node.etcdPod().flags().filter(flags -> flags.isOn(EtcdFlags.FORCE)).isPresent()) {
      return Optional.of(
          new Conclusion(
              "each start of etcd on %s removes all other members".formatted(name),
              "--force-new-cluster",
              "take that flag out of its manifest, once etcd has started with it"));
    } else if (leader.isEmpty()) {
      return Optional.empty();
    } else if (listed.filter(EtcdPeer::isStarted).isPresent()
        && (node.etcdPod().group().isEmpty() || node.etcdExit().isPresent())
        && node.etcdPod().copiesOfCluster().findAny().isEmpty()) {
      return Optional.of(
          new Conclusion(
              "etcd lists a member on %s, which has lost its data, so no control plane can join"
                  .formatted(name),
              "a member cannot start again without its log, and kubeadm asks each member for its"
                  + " health",
              "run etcdctl member remove %s on %s; then %slet %s join"
                  .formatted(
                      listed.get().hexId(),
                      leader.get(),
                      node.isReplaced() ? "" : "reset the machine, delete its node, and ",
                      name)));
    } else if (node.etcd().isPresent()
        && !leader.get().equals(name)
        && !cluster.connected(leader.get(), name)) {
      return Optional.of(
          new Conclusion(
              "%s is cut off from the quorum of etcd, so its API server serves no request"
                  .formatted(name),
              "each API server uses only the member of etcd on its machine",
              "repair the network, or use the API server on " + leader.get()));
    }
    return Optional.empty();
  }

  /** Returns the effect of the caches that have not noticed a restore. */
  Optional<Conclusion> ofStaleCaches() {
    List<String> stale = StaleCache.all(cluster).stream().map(StaleCache::name).toList();
    return stale.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Conclusion(
                "etcd has gone back in time unnoticed by the %s, whose caches keep what was given up, and miss new changes"
                    .formatted(Quantities.names(stale.stream().distinct().toList())),
                "a watch continues after the last revision that it has seen, even if that is in the"
                    + " future",
                "restart the API servers, and then the controllers, the schedulers and all"
                    + " kubelets; or restore with --bump-revision and --mark-compacted"
                    + (cluster.hasStaticPods()
                        ? ". To restart a static pod, stop its container with crictl stop"
                        : "")));
  }

  private Optional<Conclusion> ofOtherClusters() {
    if (cluster.etcd().shown().history().beganEmpty()) {
      return Optional.empty();
    }
    List<String> others =
        cluster.liveMembers().stream()
            .filter(
                name -> cluster.node(name).etcd().orElseThrow().group() != cluster.etcd().shown())
            .filter(name -> !cluster.node(name).etcdPod().hasStartedEmpty())
            .toList();
    return others.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Conclusion(
                "etcd on %s belongs to another cluster, so what a client sees depends on the API server that it reaches"
                    .formatted(Quantities.names(others)),
                "a restore or a forced start makes a new cluster, and changes no other member",
                "each side may have writes that the other lacks, so first copy the data directory"
                    + " of etcd on both sides; then reset the machines of the side that you give"
                    + " up, and join them again, or restore one snapshot on all members"));
  }
}
