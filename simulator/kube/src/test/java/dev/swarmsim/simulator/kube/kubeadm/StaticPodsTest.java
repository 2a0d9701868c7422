package dev.swarmsim.simulator.kube.kubeadm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.kube.KubeRun;
import dev.swarmsim.simulator.machine.CommandClient.Result;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.terminal.TerminalLine;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the recordings of {@link KubeadmLabTest} do not show of static pods. */
class StaticPodsTest {
  private static final long SEED = Long.getLong("swarmsim.seed", 42);
  private static final long SECOND = 1_000_000_000L;
  private static final String NAMES =
      """
      M=/etc/kubernetes/manifests
      P=/etc/kubernetes/pki/etcd
      TLS="--cacert $P/ca.crt --cert $P/server.crt --key $P/server.key"
      sleep 10
      """;

  private WorldStage stage;

  private void form(int controlPlanes) throws ScenarioException {
    String scenario =
        "{scenario: 1, name: s, seed: %d, cluster: {orchestrator: kubernetes, static-pods: true, control-planes: %d, workers: 1, spare: 1}}"
            .formatted(SEED, controlPlanes);
    stage = KubeRun.open(KubeRun.READER.read("s", scenario), RunOptions.DEFAULT);
    stage.violations().throwing();
    out(NAMES);
  }

  private Result run(String text) {
    CompletableFuture<Result> result =
        stage.commands().type("cp1", text, TerminalLine.Listener.NONE).result();
    assertTrue(stage.await(result, 1200 * SECOND), text);
    return result.join();
  }

  private String out(String text) {
    Result result = run("set -e\n" + text);
    assertEquals(0, result.exitCode(), result.output());
    return result.output();
  }

  private void assertFails(String text, String error) {
    Result result = run(text);
    assertNotEquals(0, result.exitCode(), result.output());
    assertHas(error, result.output());
  }

  private static void assertHas(String expected, String output) {
    assertTrue(output.contains(expected), output);
  }

  @Test
  void keyTakesOnlyTrueOrFalse() {
    var refusal =
        assertThrows(
            ScenarioException.class,
            () ->
                KubeRun.READER.read(
                    "s",
                    "{scenario: 1, name: s, cluster: {orchestrator: kubernetes, static-pods:"
                        + " maybe}}"));

    assertHas("static-pods", refusal.problems().getFirst().render());
  }

  @Test
  void commandsOfTheGuideBringBackThreeMembers() throws IOException, ScenarioException {
    String page = Files.readString(Path.of("../../docs/guides/recover.md"));
    String script =
        Pattern.compile("(?s)```sh\n(.*?)```")
            .matcher(
                page.substring(page.indexOf("## Repair etcd"), page.indexOf("## Repair a swarm")))
            .results()
            .map(block -> block.group(1))
            .collect(Collectors.joining());
    form(3);

    assertHas("etcdserver: no leader", out("kubectl create configmap kept\n" + script));
    assertEquals("3\n", out("etcdctl member list | grep -c ', started, '"));
    assertHas("kept", out("kubectl get configmap kept"));
  }

  @Test
  void explainLeadsFromForbiddenToTheQuorum() throws ScenarioException {
    form(3);
    out("crash cp2 cp3; until kubectl get nodes 2>&1 | grep Forbidden; do sleep 10; done");

    assertHas("quorum", out("explain forbidden"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "sed -i s/--bind-address/--bind/ $M/kube-scheduler.yaml | unknown flag: --bind",
        "sed -i 's/port: probe-port/port: 1/' $M/kube-scheduler.yaml | asks the port 1",
        "sed -i s/127.0.0.1:2379/127.0.0.1:2380/ $M/kube-apiserver.yaml | cannot connect to etcd",
        "mv $M/kube-scheduler.yaml /root | no manifest has it",
        "cp $M/etcd.yaml $M/etcd.yaml.bak | etcd.yaml.bak wins",
        "echo '  x: [' >> $M/kube-scheduler.yaml | cannot use /etc/kubernetes/manifests/kube-sch",
        "sed -i 's/cpu: 100m/cpu: 4000/' $M/kube-scheduler.yaml | enough resource: cpu",
        "mv /var/lib/etcd /var/lib/old | still uses its old files",
        "sed -i '/^ *- etcd$/a\\    - --force-new-cluster' $M/etcd.yaml | removes all other",
        "systemctl stop kubelet | systemctl start kubelet"
      })
  void explainNamesTheFaultInTheFiles(String accident, String cause) throws ScenarioException {
    form(1);
    assertFalse(out("explain etcd").contains(cause));

    assertHas(cause, out(accident + "; sleep 100; explain etcd"));
  }

  @ParameterizedTest
  @CsvSource({
    "'partition cp1 cp2,cp3,w1', cp1 is cut off from the quorum",
    "replace cp2, etcdctl member remove",
    "ssh cp3 rm -rf /var/lib/etcd, etcdctl member remove",
    "etcdctl $TLS member update cp2 --peer-urls http://cp2:2380, can be reached at http://"
  })
  void explainNamesTheFaultOfOneMember(String accident, String cause) throws ScenarioException {
    form(3);
    assertFalse(out("explain etcd").contains(cause));

    assertHas(cause, out(accident + "; sleep 130; explain etcd"));
  }

  @Test
  void journalTakesOnlyTheSpansThatItKnows() throws ScenarioException {
    form(1);
    out("sleep 300");

    assertHas("Started kubelet", out("journalctl -u kubelet --since '10 minutes ago'"));
    assertHas("Started kubelet", out("journalctl -u kubelet --since=-1h"));
    assertHas("No entries", out("journalctl -u kubelet --since '10 seconds ago'"));
    assertFails("journalctl -u kubelet --since '2 months ago'", "5 min ago");
    assertFails("journalctl -u kubelet --since '2 hours'", "5 min ago");
  }

  @Test
  void directoryOfKubeadmOutlivesItsFiles() throws ScenarioException {
    form(1);

    assertHas("ca.crt", out("mkdir /root/kept; mv $P/* /root/kept; mv /root/kept/* $P; ls $P"));
  }

  @Test
  void kubectlNeedsTheKubeconfigOfRoot() throws ScenarioException {
    form(1);

    assertFails("rm ~/.kube/config; kubectl get nodes", "localhost:8080 was refused");
    assertHas("Ready", out("kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes"));
    assertHas("Ready", out("cp /etc/kubernetes/admin.conf ~/.kube/config; kubectl get nodes"));
  }

  @Test
  void replacedControlPlaneIsNoNodeUntilItJoins() throws ScenarioException {
    form(3);

    assertFails(
        "crash cp3; sleep 60; kubectl delete node cp3; replace cp3; sleep 60; kubectl get node cp3",
        "NotFound");
  }

  @Test
  void commandInTheNoteOfARestoreEndsTheOutdatedLists() throws ScenarioException {
    String restart = "crictl stop $(crictl ps -q --name kube-)";
    form(1);
    out("kubectl create configmap lost; etcdctl $TLS snapshot save s; kubectl delete cm lost");
    assertHas(restart, out("etcdutl snapshot restore s --data-dir /var/lib/new"));
    out("sed -i 's#path: /var/lib/etcd$#path: /var/lib/new#' $M/etcd.yaml; sleep 120");
    assertFalse(out("kubectl get configmaps").contains("lost"));

    assertHas("lost", out(restart + "; sleep 60; kubectl get configmaps"));
  }

  @Test
  void unusedRestoreIsNotCalledTheLatestData() throws ScenarioException {
    form(1);
    out("etcdctl $TLS snapshot save s.db; etcdutl snapshot restore s.db --data-dir /var/lib/new");
    out("sed -i s#data-dir=/var/lib/etcd#data-dir=/var/lib/new# $M/etcd.yaml; sleep 150");

    String text = out("explain etcd").replaceAll("\\s+", " ");
    assertHas("the latest in cp1:/var/lib/etcd;", text);
    assertFalse(text.contains("takes the lease"), text);
  }

  @Test
  void mirrorPodsWithoutANodeAreNotCreatedInABusyLoop() throws ScenarioException {
    form(1);
    out("sed -i s#data-dir=/var/lib/etcd#data-dir=/var/lib/new# $M/etcd.yaml; sleep 150");
    out("crictl stop $(crictl ps --name kube-apiserver -q); sleep 100");
    long before = stage.events();

    out("sleep 10");
    // A busy loop has some hundred writes a second, each of several events.
    assertTrue(stage.events() - before < 5_000, "events: " + (stage.events() - before));
  }

  @Test
  void editWithoutASimulatedEffectGetsANote() throws ScenarioException {
    form(1);

    assertHas(
        "the effect of --allow-privileged is not simulated",
        out("sed -i s/allow-privileged=true/allow-privileged=false/ $M/kube-apiserver.yaml"));
  }

  @Test
  void ownStaticPodOutlivesItsMirrorPod() throws ScenarioException {
    form(1);
    out("kubectl run own --image nginx --dry-run=client -o yaml > $M/own.yaml; sleep 30");
    String container = out("crictl ps -q --name own");

    out("kubectl delete pod own-cp1; sleep 30");
    assertHas("Running", out("kubectl get pod own-cp1"));
    assertEquals(65, container.length());
    assertEquals(container, out("crictl ps -q --name own"));

    assertFails("rm $M/own.yaml; sleep 60; kubectl get pod own-cp1", "NotFound");
  }

  @Test
  void kubeletWithAMissingFileKeepsFailing() throws ScenarioException {
    form(1);
    out("sed -i s/ca.crt/ca.pem/ /var/lib/kubelet/config.yaml; systemctl restart kubelet");

    assertFails("systemctl is-active kubelet", "activating");
    assertHas("ca.pem: no such file", out("journalctl -u kubelet -n 3"));
    out(
        "sed -i s/ca.pem/ca.crt/ /var/lib/kubelet/config.yaml; sleep 15; systemctl is-active"
            + " kubelet");
  }

  @Test
  void etcdctlNeedsACertificateOfEtcdsAuthority() throws ScenarioException {
    form(1);

    assertFails("etcdctl member list", "context deadline exceeded");
    assertFails(
        "etcdctl --cacert $P/ca.crt --cert $P/../apiserver.crt --key $P/../apiserver.key member"
            + " list",
        "context deadline exceeded");
    assertFails(
        "etcdctl --cacert $P/ca.crt --cert $P/server.crt --key $P/peer.key member list",
        "private key does not match");
    assertHas("cp1", out("kubectl exec -n kube-system etcd-cp1 -- etcdctl $TLS member list"));
  }

  @Test
  void snapshotIsAFileOfOneMachine() throws ScenarioException {
    form(3);
    out("etcdctl $TLS snapshot save /root/a.db");

    assertFails("ssh cp2 etcdutl snapshot status /root/a.db", "no such file");
    out("scp /root/a.db cp2:/root/a.db; ssh cp2 etcdutl snapshot status /root/a.db");
  }

  @Test
  void snapshotInTheContainerReachesOnlyItsVolume() throws ScenarioException {
    form(1);
    out(
        "for f in /tmp/a.db /var/lib/etcd/b.db; do kubectl exec -n kube-system etcd-cp1 -- etcdctl"
            + " $TLS snapshot save $f; done");

    assertFails("ls /tmp/a.db", "No such file");
    out("etcdutl snapshot status /var/lib/etcd/b.db");
  }

  @Test
  void packedDataDirectoryBringsBackItsObjects() throws ScenarioException {
    form(1);
    String stop = "mv $M/*.yaml /root; while crictl ps -q | grep -q .; do sleep 2; done";
    String start = "mv /root/*.yaml $M; until kubectl get nodes; do sleep 5; done";
    out("kubectl create configmap before");
    out(stop + "; tar -czf /root/etcd.tgz -C /var/lib etcd; " + start);
    out("kubectl create configmap after");

    out(stop + "; rm -rf /var/lib/etcd; tar -xzf /root/etcd.tgz -C /var/lib; " + start);
    out("kubectl get configmap before");
    assertFails("kubectl get configmap after", "NotFound");
  }

  @ParameterizedTest
  @CsvSource({
    "kubectl -n kube-system rollout restart deployment coredns, creates coredns",
    "kubectl -n kube-system get configmap kubeadm-config, creates kubeadm-config",
    "kubectl -n kube-system get pods -l k8s-app=kube-dns, creates kube-dns",
    "docker logs $(crictl ps -q --name kube-apiserver), use crictl",
    "docker inspect $(crictl ps -q --name etcd | cut -c1-13), use crictl",
    "etcdctl $TLS snapshot save /usr/a.db, /usr/a.db is not simulated",
    "ssh n1 etcd --name m1 --listen-peer-urls http://n1:2380, write https://"
  })
  void lineEndsAtWhatOnlyARealClusterHas(String command, String advice) throws ScenarioException {
    form(1);

    Result result = run(command + " 2>/dev/null || true");

    assertEquals(125, result.exitCode(), result.output());
    assertHas(advice, result.output());
  }

  @Test
  void objectThatARealClusterLacksTooIsAnOrdinaryError() throws ScenarioException {
    form(1);

    assertEquals(1, run("kubectl -n kube-system get configmap mine").exitCode());
    assertEquals(1, run("docker logs mine").exitCode());
  }

  @Test
  void userOfSshHasAHomeDirectory() throws ScenarioException {
    form(1);
    out("echo sent > f; scp f ubuntu@n1:; scp f ubuntu@n1:~/g");

    assertEquals("sent\nsent\n", out("ssh n1 cat /home/ubuntu/f /home/ubuntu/g"));
    assertEquals("sent\nsent\n", out("ssh ubuntu@n1 'cat f ~/g'"));
    assertFails("ssh n1 cat f", "No such file");
    assertFails("ssh ../etc@n1 pwd", "the user");
  }

  @Test
  void kubectlReadsTheKubeconfigInTheHomeOfTheUser() throws ScenarioException {
    form(1);
    out(
        "ssh ubuntu@cp1 'kubectl get nodes; mkdir .kube; sed s/6443/6444/"
            + " /etc/kubernetes/admin.conf > .kube/config'");

    assertFails("ssh ubuntu@cp1 kubectl get nodes", "6444");
    assertHas("cp1", out("kubectl get nodes"));
  }

  @Test
  void etcdStartsInTheBackgroundOnARestoredDirectory() throws ScenarioException {
    form(1);
    out(
        """
        etcdctl $TLS snapshot save s.db; scp s.db n1:
        ssh n1 <<'END'
        url=https://$(hostname -i):2380
        etcdutl snapshot restore s.db --name m1 --initial-cluster m1=$url --initial-advertise-peer-urls $url
        etcd --name m1 --listen-peer-urls $url > etcd.log 2>&1 &
        END
        sleep 30
        """);

    assertHas(", started, m1, ", out("etcdctl $TLS --endpoints https://n1:2379 member list"));
    assertFails("crictl ps &", "in the background");
  }

  @Test
  void joinNeedsALiveTokenAndTheKey() throws ScenarioException {
    form(1);

    assertFails("ssh n1 kubeadm join --control-plane", "kubeadm token create");
    assertFails(
        "j=$(kubeadm token create --ttl 1s --print-join-command); sleep 5; ssh n1 $j", "token ID");
    assertFails(
        "ssh n1 $(kubeadm token create --print-join-command) --control-plane", "--certificate-key");
    assertFails(
        "ssh n1 $(kubeadm token create --print-join-command | sed s/6443/6444/)", "refused");
    out("ssh n1 $(kubeadm token create --print-join-command); sleep 20; kubectl get node n1");
  }
}
