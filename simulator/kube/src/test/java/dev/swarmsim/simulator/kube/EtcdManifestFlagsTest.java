package dev.swarmsim.simulator.kube;

import static dev.swarmsim.simulator.kube.EtcdMembersTest.ONE;
import static dev.swarmsim.simulator.kube.EtcdMembersTest.passes;

import dev.swarmsim.simulator.scenario.ScenarioException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The flags with the prefix {@code experimental-} in etcd's manifest, as etcd 3.6.5 reads them. */
class EtcdManifestFlagsTest {
  private static void afterEdit(String edit, String command, String shown)
      throws ScenarioException {
    passes(
        ONE + ", static-pods: true",
        """
        steps:
          - {at: 10s, on: cp1, shell: "sed -i '%s' /etc/kubernetes/manifests/etcd.yaml"}
          - {at: 150s, on: cp1, shell: "%s", shows: "%s"}
        ends: 160s
        """
            .formatted(edit, command, shown));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "experimental-force-new-cluster | flag provided but not defined:"
            + " -experimental-force-new-cluster",
        "initial-corrupt-check | flag provided but not defined: -initial-corrupt-check",
        "experimental-watch-progress-notify-interval=5s | at the same time, please use"
            + " --watch-progress-notify-interval only",
        "experimental-initial-corrupt-check | please just use"
            + " --feature-gates=InitialCorruptCheck=true"
      })
  void inventedOrDoubledFlagStopsEtcd(String flag, String error) throws ScenarioException {
    afterEdit(
        "s/--snapshot-count=10000/--%s/".formatted(flag),
        "crictl logs $(crictl ps -a -q --name etcd | head -1)",
        error);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "s/--watch-progress/--experimental-watch-progress/",
        "s/--feature-gates=.*/--experimental-initial-corrupt-check=true/"
      })
  void etcdStartsWithAFlagOfVersion35(String edit) throws ScenarioException {
    afterEdit(edit, "kubectl create configmap note", "created");
  }
}
