package dev.swarmsim.simulator.kube.repair;

import static dev.swarmsim.simulator.kube.repair.EtcdCommands.quote;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.etcd.EtcdPeer;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.KubeadmNode;
import dev.swarmsim.simulator.kube.etcd.EtcdFlags;
import dev.swarmsim.simulator.kube.etcd.EtcdPod;
import dev.swarmsim.simulator.kube.kubeadm.KubeadmFiles;
import dev.swarmsim.simulator.kube.kubeadm.ManifestDirectory;
import dev.swarmsim.simulator.kube.kubeadm.PlaneProgram;
import dev.swarmsim.simulator.run.quorum.Quorum;
import dev.swarmsim.simulator.run.repair.DataCopy;
import dev.swarmsim.simulator.run.repair.Inventory;
import dev.swarmsim.simulator.run.repair.RepairGuide;
import dev.swarmsim.simulator.run.repair.RepairStep;
import dev.swarmsim.simulator.run.repair.RepairWay;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Plans the steps that remove the lost members of a working etcd, and join new ones: free machines,
 * and <em>strays</em>, which are running control planes whose etcd has no vote.
 */
final class EtcdRebuild {
  private final KubeSoftware cluster;
  private final Inventory inventory;
  private final Quorum group;
  private final List<EtcdPeer> members;

  /** The machines whose voters are reachable and have their data on disk. */
  private final List<String> staying;

  /** The control plane on which the commands are typed. */
  private final Optional<String> base;

  EtcdRebuild(KubeSoftware cluster, Inventory inventory, Quorum group) {
    this.cluster = cluster;
    this.inventory = inventory;
    this.group = group;
    this.members = cluster.etcd().group(group.group()).table().members();
    this.staying =
        inventory.dataOfVoters(group).stream()
            .map(DataCopy::machine)
            .filter(group.reach()::contains)
            .toList();
    this.base =
        staying.stream()
            .filter(name -> cluster.node(name).apiServer().isPresent())
            .filter(name -> cluster.node(name).inaccessible().isEmpty())
            .min(Comparator.comparing(name -> !name.equals(group.leaderName())));
  }

  private boolean isOn(String name) {
    return cluster.infrastructure().machine(name).powered();
  }

  private ObjectCache objects() {
    return cluster.etcd().group(group.group()).history().committed().objects();
  }

  private boolean isListed(String name) {
    return objects().find(ApiKind.NODE, "", name).isPresent();
  }

  /** Returns the self-managed machines that are neither workers nor {@link #staying}. */
  private List<String> others() {
    return cluster.infrastructure().names().stream()
        .filter(name -> cluster.node(name).role() != KubeNode.Role.WORKER)
        .filter(name -> !cluster.node(name).isManaged() && !staying.contains(name))
        .toList();
  }

  private int missingVoters() {
    int oddSize = (group.votes().size() - 1) | 1;
    // Two voters fail more often than one, so grow only if three can be reached.
    boolean canGrow = staying.size() + others().size() >= RepairGuide.TOLERANT_VOTERS;
    return (canGrow ? Math.max(RepairGuide.TOLERANT_VOTERS, oddSize) : group.votes().size())
        - staying.size();
  }

  List<String> replaceable() {
    return base.isEmpty() || missingVoters() <= 0
        ? List.of()
        : cluster.controlPlanes().stream().filter(name -> !isOn(name)).toList();
  }

  RepairWay way(Set<String> gone) {
    if (base.isEmpty()) {
      return RepairWay.NONE;
    }
    var notes = new ArrayList<String>();
    var steps = new ArrayList<RepairStep>();
    var strays = new ArrayList<String>();
    var free = new ArrayList<String>();
    var dormant = new ArrayList<String>();
    for (String name : others()) {
      KubeNode node = cluster.node(name);
      if (!isOn(name) && node.hasEtcd() && !gone.contains(name)) {
        dormant.add(name);
      } else if (isOn(name) && node.role() == KubeNode.Role.CONTROL_PLANE && !node.isReplaced()) {
        strays.add(name);
      } else if (isOn(name)) {
        free.add(name);
      }
    }
    if (!strays.isEmpty()) {
      notes.add(Prose.list(strays) + " must be reset and join again: etcd there has no vote here");
    }
    if (!dormant.isEmpty()) {
      notes.add(
          "keep %s off, or start one at a time and ask again: old members can form a second cluster"
              .formatted(Prose.list(dormant)));
    }
    removeMembers().ifPresent(steps::add);
    strays.forEach(name -> steps.add(reset(name)));
    var joining = new ArrayList<>(strays);
    List<String> added =
        Stream.concat(free.stream(), others().stream().filter(gone::contains))
            .limit(Math.max(0, missingVoters() - strays.size()))
            .toList();
    added.stream()
        .filter(name -> isOn(name) && hasLeftovers(name))
        .forEach(name -> steps.add(reset(name)));
    joining.addAll(added);
    deleteNodes(gone).ifPresent(steps::add);
    if (!joining.isEmpty()) {
      steps.add(join(joining, gone, strays.isEmpty()));
    }
    return new RepairWay(notes, steps);
  }

  private boolean hasLeftovers(String name) {
    return cluster
        .etcd()
        .find(name)
        .filter(pod -> pod.flags().isPresent() || pod.hasData(EtcdFlags.DEFAULT_DATA_DIR))
        .isPresent();
  }

  private RepairStep reset(String name) {
    return new RepairStep(
        RepairStep.Kind.MEMBERSHIP, "reset " + name, name, resetLines(cluster, name));
  }

  static List<String> resetLines(KubeSoftware cluster, String name) {
    var lines = new ArrayList<String>();
    if (cluster.hasStaticPods()) {
      lines.addAll(EtcdGuide.texts(new EtcdCommands(cluster, name).reset()));
    } else {
      lines.add(EtcdCommands.RESET + "  # this stops its pods");
      String usual = EtcdFlags.DEFAULT_DATA_DIR;
      EtcdPod pod = cluster.node(name).etcdPod();
      if (pod.hasData(usual)
          && pod.flags()
              .filter(flags -> !flags.text(EtcdFlags.DATA_DIR).equals(usual))
              .isPresent()) {
        lines.add(EtcdCommands.RESET + "  # the first has emptied another directory than " + usual);
      }
    }
    return lines;
  }

  /** Returns the lines that put back the user's own static pods, which a reset has deleted. */
  private List<String> ownPods(String name) {
    Optional<KubeadmNode> own = cluster.node(name).kubeadm();
    if (own.isEmpty()) {
      return List.of();
    }
    String saved = new EtcdCommands(cluster, name).savedFiles() + "/manifests";
    var lines = new ArrayList<String>();
    for (String path : ManifestDirectory.manifestsIn(own.get().files(), KubeadmFiles.MANIFESTS)) {
      try {
        if (!PlaneProgram.isPod(ManifestDirectory.read(own.get().files(), path))) {
          String copy =
              "cp %s %s"
                  .formatted(
                      quote(path.replace(KubeadmFiles.MANIFESTS, saved)), KubeadmFiles.MANIFESTS);
          lines.add("ssh %s %s  # your own static pod".formatted(name, quote(copy)));
        }
      } catch (IllegalArgumentException unusable) {
        // Skip it: no kubelet has run this manifest, and the saved copy still has it.
      }
    }
    return List.copyOf(lines);
  }

  private String etcdctl() {
    return new EtcdCommands(cluster, base.orElseThrow()).etcdctl();
  }

  /** Returns the machine of a member; empty unless it is {@link #staying}. */
  private Optional<String> hostOf(EtcdPeer member) {
    return inventory.dataOfVoters(group).stream()
        .filter(data -> data.member().equals(Optional.of(new MemberId(member.number()))))
        .map(DataCopy::machine)
        .filter(staying::contains)
        .findFirst();
  }

  private String nameOf(EtcdPeer member) {
    return cluster.etcd().urls().peerMachine(member.peerUrl()).orElse(member.peerUrl());
  }

  /** Removes lost members, unreachable ones first: until then the quorum may need the rest. */
  private Optional<RepairStep> removeMembers() {
    List<EtcdPeer> lost =
        members.stream()
            .filter(member -> hostOf(member).isEmpty())
            .sorted(Comparator.comparing(member -> group.reach().contains(nameOf(member))))
            .toList();
    var lines = new ArrayList<String>();
    for (EtcdPeer member : lost) {
      lines.add(etcdctl() + " member remove " + member.hexId());
      if (group.reach().contains(nameOf(member))) {
        lines.add("sleep 10  # the others may have to elect a leader");
      }
    }
    return onBase(
        "take %s out of etcd".formatted(Prose.list(lost.stream().map(this::nameOf).toList())),
        lines);
  }

  private Optional<RepairStep> deleteNodes(Set<String> gone) {
    List<String> nodes =
        others().stream()
            .filter(name -> isListed(name) && (gone.contains(name) || isOn(name)))
            .toList();
    return onBase(
        (nodes.size() == 1 ? "delete the old node of " : "delete the old nodes of ")
            + Prose.list(nodes),
        nodes.isEmpty() ? List.of() : List.of("kubectl delete node " + String.join(" ", nodes)));
  }

  private Optional<RepairStep> onBase(String goal, List<String> lines) {
    return lines.isEmpty()
        ? Optional.empty()
        : Optional.of(new RepairStep(RepairStep.Kind.MEMBERSHIP, goal, base.orElseThrow(), lines));
  }

  private RepairStep join(List<String> joining, Set<String> gone, boolean onlyGrows) {
    var lines = new ArrayList<String>();
    List<String> replaced = joining.stream().filter(gone::contains).toList();
    if (!replaced.isEmpty()) {
      lines.add(
          "replace %s  # new machines, with empty disks".formatted(String.join(" ", replaced)));
    }
    for (EtcdPeer member : members) {
      Optional<String> url = hostOf(member).map(cluster.etcd().urls()::peerUrl);
      if (url.isPresent() && !url.get().equals(member.peerUrl())) {
        lines.add(
            "%s member update %s --peer-urls=%s  # no other member can reach it at %s"
                .formatted(etcdctl(), member.hexId(), url.get(), member.peerUrl()));
      }
    }
    List<String> former =
        others().stream()
            .filter(name -> objects().find(ApiKind.POD, "kube-system", "etcd-" + name).isPresent())
            .toList();
    if (!former.isEmpty()) {
      lines.add(EtcdCommands.forgetPods(former).text());
    }
    lines.addAll(EtcdCommands.join(joining));
    if (cluster.hasStaticPods()) {
      lines.add(
          "for node in %s; do ssh $node 'mkdir -p /root/.kube && cp /etc/kubernetes/admin.conf /root/.kube/config'; done  # for kubectl there"
              .formatted(String.join(" ", joining)));
    }
    joining.stream()
        .filter(name -> !gone.contains(name))
        .forEach(name -> lines.addAll(ownPods(name)));
    return new RepairStep(
        onlyGrows ? RepairStep.Kind.GROWTH : RepairStep.Kind.MEMBERSHIP,
        "let %s join".formatted(Prose.list(joining)),
        base.orElseThrow(),
        lines);
  }
}
