package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.simulator.kube.kubeadm.PlaneProgram;
import dev.swarmsim.simulator.wording.NameTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What etcd 3.6.5 and kubeadm 1.34 have beyond the table of {@link ToolCommand}. It tells a gap
 * from a typo.
 */
final class RealTools {
  /** By the command above them. */
  private static final String COMMANDS =
      """
      etcd: gateway grpc-proxy
      etcdctl: auth check compact compaction completion del downgrade elect lease lock make-mirror
      etcdctl: put role txn user watch
      etcdctl endpoint: hashkv
      etcdutl: completion defrag hashkv migrate
      kubeadm: alpha certificates completion config kubeconfig upgrade
      kubeadm certs: generate-csr
      kubeadm certs renew: admin.conf apiserver apiserver-etcd-client apiserver-kubelet-client
      kubeadm certs renew: controller-manager.conf etcd-healthcheck-client etcd-peer etcd-server
      kubeadm certs renew: front-proxy-client scheduler.conf super-admin.conf
      kubeadm init phase: addon bootstrap-token certs kubeconfig kubelet-finalize kubelet-start
      kubeadm init phase: mark-control-plane preflight show-join-command upload-config
      kubeadm init phase: wait-control-plane
      kubeadm join, kubeadm reset: phase
      kubeadm token: delete generate list
      """;

  /** Those of a program hold for all its commands. One that takes a value ends with {@code =}. */
  private static final String FLAGS =
      """
      etcd: version discovery-cacert= discovery-cert= discovery-dial-timeout= discovery-endpoints=
      etcd: discovery-insecure-skip-tls-verify discovery-insecure-transport discovery-key=
      etcd: discovery-keepalive-time= discovery-keepalive-timeout= discovery-password=
      etcd: discovery-request-timeout= discovery-token= discovery-user=
      etcdctl: debug discovery-srv= discovery-srv-name= hex insecure-discovery keepalive-time= -d=
      etcdctl: keepalive-timeout= max-recv-bytes= max-request-bytes= password= user=
      etcdctl, etcdutl: write-out=
      etcdctl get: consistency= count-only from-key max-create-rev= max-mod-rev= min-create-rev=
      etcdctl get: min-mod-rev= order= print-value-only rev= sort-by=
      etcdctl snapshot restore, etcdutl snapshot restore: initial-memory-map-size= wal-dir=
      kubeadm: add-dir-header config= dry-run kubeconfig= rootfs= v= vmodule=
      kubeadm certs check-expiration: allow-missing-template-keys cert-dir= show-managed-fields
      kubeadm certs check-expiration, kubeadm version: output= -o=
      kubeadm certs renew all, kubeadm reset: cert-dir=
      kubeadm init phase control-plane: apiserver-advertise-address= apiserver-bind-port=
      kubeadm init phase control-plane: control-plane-endpoint= feature-gates= kubernetes-version=
      kubeadm init phase control-plane: pod-network-cidr= service-cidr=
      kubeadm init phase control-plane, kubeadm init phase etcd local: cert-dir= image-repository=
      kubeadm init phase control-plane, kubeadm init phase etcd local, kubeadm join: patches=
      kubeadm init phase upload-certs: skip-certificate-key-print
      kubeadm join: apiserver-advertise-address= apiserver-bind-port= node-name= skip-phases=
      kubeadm join, kubeadm reset: ignore-preflight-errors=
      kubeadm reset: cleanup-tmp-dir
      kubeadm token create: description= groups= usages=
      """;

  private RealTools() {}

  /** Returns the name of the command that is not simulated, if the words begin with one. */
  static Optional<String> command(List<String> words) {
    for (int last = 1; last < words.size(); last++) {
      String above = String.join(" ", words.subList(0, last));
      if (NameTable.get(COMMANDS, above).contains(words.get(last))) {
        return Optional.of(above + " " + words.get(last));
      }
    }
    return Optional.empty();
  }

  /** Returns whether a simulated command has a flag in reality. */
  static boolean hasFlag(ToolCommand command, String flag) {
    var flags = new ArrayList<>(NameTable.get(FLAGS, command.name()));
    flags.addAll(NameTable.get(FLAGS, command.nameWords().getFirst()));
    if (command.name().equals("etcd")) {
      flags.addAll(PlaneProgram.ETCD.flags());
    }
    return flags.contains(flag) || flags.contains(flag + "=");
  }

  /** Returns whether a flag is known to take no value. */
  static boolean isSwitch(String flag) {
    return NameTable.get(FLAGS, "*").contains(flag);
  }
}
