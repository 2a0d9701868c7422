package dev.swarmsim.simulator.kube;

import static dev.swarmsim.simulator.kube.EtcdMembersTest.ONE;
import static dev.swarmsim.simulator.kube.EtcdMembersTest.passes;

import dev.swarmsim.simulator.scenario.ScenarioException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The kubelet's unit on a machine that is no part of the cluster. */
class KubeletUnitTest {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void unitRemainsAfterAResetAndFailsUntilAJoin(boolean staticPods) throws ScenarioException {
    passes(
        ONE + ", static-pods: " + staticPods,
"""
steps:
  - {at: 10s, on: w1, shell: "kubeadm reset -f; systemctl is-active kubelet; echo code=$?", shows: "inactive\\ncode=3"}
  - {at: 15s, on: w1, shell: "systemctl stop kubelet && systemctl restart containerd && systemctl is-enabled kubelet", shows: enabled}
  - {at: 20s, on: w1, shell: systemctl status kubelet, refused: inactive (dead)}
  - {at: 25s, on: w1, shell: "systemctl start kubelet && systemctl status kubelet", refused: activating (auto-restart)}
  - {at: 30s, on: w1, shell: "systemctl stop kubelet && systemctl is-active kubelet", refused: inactive}
  - {at: 35s, on: w1, shell: "systemctl restart kubelet && systemctl is-active kubelet", refused: activating}
  - {at: 40s, kubectl: delete node w1}
  - {at: 45s, on: w1, kubeadm: join}
  - {at: 60s, on: w1, shell: systemctl is-active kubelet, shows: active}
""");
  }

  @Test
  void unitOfASpareMachineStartsWithEachBoot() throws ScenarioException {
    passes(
        ONE + ", static-pods: true",
"""
steps:
  - {at: 10s, on: n1, shell: systemctl is-active kubelet, refused: activating}
  - {at: 11s, on: n1, shell: journalctl -u kubelet, shows: "config.yaml: no such file or directory"}
  - {at: 12s, on: n1, shell: "systemctl stop kubelet && systemctl is-active kubelet", refused: inactive}
  - {at: 15s, crash: n1, for: 5s}
  - {at: 60s, on: n1, shell: systemctl is-active kubelet, refused: activating}
""");
  }

  @Test
  void kubeletWithCopiedFilesIsNotSimulated() throws ScenarioException {
    passes(
        ONE + ", static-pods: true",
"""
steps:
  - {at: 10s, on: w1, shell: "cp -r /etc/kubernetes /var/lib/kubelet/config.yaml /root && kubeadm reset -f"}
  - {at: 15s, on: w1, shell: "cp -r /root/kubernetes /etc && cp /root/config.yaml /var/lib/kubelet/config.yaml"}
  - {at: 20s, on: w1, shell: systemctl start kubelet, refused: kubeadm join has not written}
""");
  }
}
