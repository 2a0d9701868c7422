package dev.swarmsim.simulator.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.machine.CommandClient.Result;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.terminal.TerminalLine;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The shell on the machines of Kubernetes. */
class KubeTerminalTest {
  private static final long SEED = Long.getLong("swarmsim.seed", 42);
  private static final long SECOND = 1_000_000_000L;
  private static final String WEB =
      "kubectl create deployment web --image nginx --port 80 --replicas 2 && kubectl rollout status"
          + " deploy/web";

  private WorldStage stage;

  @BeforeEach
  void formCluster() throws ScenarioException {
    String scenario =
        "{scenario: 1, name: s, seed: "
            + SEED
            + ", cluster: {orchestrator: kubernetes, managers: 3, workers: 1}}";
    stage = KubeRun.open(KubeRun.READER.read("s", scenario), RunOptions.DEFAULT);
  }

  private TerminalLine start(String text) {
    return stage.commands().type("cp1", text, TerminalLine.Listener.NONE);
  }

  private Result run(String text) {
    CompletableFuture<Result> result = start(text).result();
    assertTrue(stage.await(result, 600 * SECOND), text);
    return result.join();
  }

  private String out(String text) {
    Result result = run("set -e\n" + text);
    assertEquals(0, result.exitCode(), result.output());
    return result.stdout();
  }

  @Test
  void manifestGoesThroughFilesPipesAndAnAlias() {
    String script =
        """
        alias k=kubectl
        export do="--dry-run=client -o yaml"
        k run a --image nginx $do > pod.yaml # a comment
        sed 's/name: a/name: b/' pod.yaml | k apply -f -
        k apply -f .
        k get pods -o name | while read pod; do k label $pod seen=yes; done
        """;

    assertEquals("pod/b created\npod/a created\npod/a labeled\npod/b labeled\n", out(script));
  }

  @Test
  void curlReachesAServiceFromAMachine() {
    out(WEB + "; kubectl expose deploy web --port 80; sleep 5");

    assertEquals(
        "200",
        out(
            "curl -s -o /dev/null -w '%{http_code}' $(kubectl get svc web -o"
                + " jsonpath={.spec.clusterIP})"));
  }

  @Test
  void editAppliesTheSavedText() {
    out(WEB);
    TerminalLine line = start("kubectl edit deployment web");
    stage.runFor(SECOND);

    run(":wq\n" + line.edit().orElseThrow().text().replaceFirst("replicas: 2", "replicas: 3"));

    assertEquals("3", out("sleep 1; kubectl get deploy web -o jsonpath={.spec.replicas}"));
  }

  @Test
  void watchInAPipeSaysWhyItIsSilentAndPrintsAtCtrlC() {
    out(WEB);
    TerminalLine line = start("kubectl get pods -w | grep -c Running");
    stage.runFor(10 * SECOND);
    assertTrue(line.output().getFirst().text().contains("at Ctrl-C"));

    line.interrupt();

    assertEquals("2\n", line.result().join().stdout());
  }

  @Test
  void etcdctlTakesItsFlagsFromVariables() {
    String health = "ETCDCTL_API=3 ETCDCTL_ENDPOINTS=https://cp2:2379 etcdctl endpoint health";
    out("crash cp2; sleep 5");

    assertEquals(0, run("etcdctl endpoint health").exitCode());
    assertEquals(1, run(health).exitCode());
    assertTrue(
        run(health + " --endpoints cp1:2379")
            .stderr()
            .contains("conflicting environment variable"));
  }

  @Test
  void snapshotIsNotCalledMissing() {
    Result listed = run("etcdctl snapshot save /tmp/a.db && ls /tmp/a.db");

    assertTrue(listed.stderr().contains("a file only with static pods"), listed.stderr());
  }

  @Test
  void systemctlStopsAndStartsOneProgram() {
    assertEquals(
        "inactive\nactive\n",
        out("systemctl stop kubelet; systemctl is-active kubelet etcd || true"));
    assertEquals(
        "active\n",
        out("systemctl daemon-reload; systemctl restart kubelet; systemctl is-active kubelet"));
  }

  @Test
  void restartAndResumeOfOneProcessLeaveTheOthersAlone() {
    out("kill cp2; restart cp2 --process etcd; pause cp3; resume cp3 --process etcd");

    assertEquals("active\ninactive\n", out("ssh cp2 systemctl is-active etcd kubelet || true"));
    assertEquals(1, run("restart cp2 --process etcd").exitCode());
    assertEquals(1, run("resume cp3 --process etcd").exitCode());
    assertEquals(0, run("resume cp3 --process kubelet").exitCode());
  }

  @Test
  void podCanBeCreatedRightAfterItsNamespace() {
    assertEquals(
        "namespace/dev created\npod/x created\n",
        out("kubectl create ns dev && kubectl run x -n dev --image nginx"));
  }

  @Test
  void archiveOfAMachineUnpacksInAPod() {
    out(WEB + "; echo text > f; tar cf - f | kubectl exec -i deploy/web -- tar xf - -C /tmp");

    assertEquals("text\n", out("kubectl exec deploy/web -- cat /tmp/f"));
  }

  @Test
  void scaleChecksItsCountAgainAfterAConflict() {
    out(WEB);
    List<TerminalLine> both =
        List.of(
            start("kubectl scale deploy/web --current-replicas 2 --replicas 3"),
            start("kubectl scale deploy/web --current-replicas 2 --replicas 3"));
    stage.runFor(5 * SECOND);

    assertEquals(
        List.of("deployment.apps/web scaled", "error: Expected replicas to be 2, was 3"),
        both.stream().map(line -> line.result().join().output().strip()).sorted().toList());
  }

  @Test
  void rejectedEditLeavesACopyThatCanReplaceThePod() {
    out("kubectl run p --image nginx --env A=old; sleep 10");
    TerminalLine edit = start("kubectl edit pod p");
    stage.runFor(SECOND);
    run(":wq\n" + edit.edit().orElseThrow().text().replace("old", "new"));
    stage.runFor(SECOND);
    run(":q");
    stage.runFor(SECOND);

    assertTrue(edit.result().join().stderr().contains("stored to \"/tmp/kubectl-edit-p.yaml\""));
    out("kubectl replace --force -f /tmp/kubectl-edit-p.yaml");
    assertEquals("new", out("kubectl get pod p -o jsonpath='{..env[0].value}'"));
  }

  @Test
  void usageOfACertificateMayHaveABlank() {
    String request =
        "{apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: a},"
            + " spec: {request: YQ==, signerName: example.com/a, usages: [%s]}}";

    out("echo '%s' | kubectl apply -f -".formatted(request.formatted("client auth")));
    Result wrong = run("echo '%s' | kubectl apply -f -".formatted(request.formatted("cert")));
    assertTrue(wrong.stderr().contains("Unsupported value"), wrong.stderr());
  }

  @Test
  void etcdctlTakesAnEndpointWithoutHostAndNamesAMissingCommandBeforeItsFlag() {
    assertTrue(out("etcdctl --endpoints=:2379 member list").contains("cp2"));
    assertTrue(run("etcdctl del / --prefix").stderr().contains("does not simulate etcdctl del"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kubectl top pods",
        "etcdctl lease list",
        "kubectl run t --rm -i --restart=Never --image busybox -- sh -c 'test -z \"$(df)\"'",
        "kubectl apply -f https://example.com/a.yaml",
        "kubectl exec deploy/web -- nginx -t",
        "kubectl exec deploy/web -- sh -c 'nginx -t; echo after'",
        "kubectl run t --rm -i --restart=Never --image busybox -- diff a b"
      })
  void whatKubectlOrAContainerLacksEndsTheLine(String text) {
    out(WEB);

    Result result = run(text + " > /dev/null 2>&1; echo continued");

    assertEquals(125, result.exitCode());
    assertEquals("", result.stdout());
  }

  @Test
  void runOpensAShellInAPodAndRemovesItAtExit() {
    out(WEB + "; kubectl expose deploy web --port 80");

    out("kubectl run box --rm -it --restart=Never --image busybox -- sh");
    assertEquals("box\nServer:\t\t10.96.0.10\n", out("hostname; nslookup web | head -1"));

    assertTrue(out("exit").contains("deleted"));
    assertEquals("cp1\n", out("kubectl get pod box 2>/dev/null || hostname"));
  }

  @Test
  void execOpensAShellInAPodOfAnotherMachine() {
    out(WEB);

    out("kubectl exec -it deploy/web -- sh\necho note > /tmp/n\nexit");

    assertEquals("note\n", out("kubectl exec deploy/web -- cat /tmp/n"));
  }

  @Test
  void debugIsNotLeftToTheRealKubectl() {
    String error = run("kubectl debug node/w1 --image busybox").stderr();

    assertTrue(error.contains("`ssh NODE`") && !error.contains("real kubectl"), error);
  }

  @Test
  void commandThatDependsOnTheShellIsNotPlain() {
    assertTrue(start("kubectl get pods").isPlain());
    assertFalse(start("kubectl config set-context --current --namespace shop").isPlain());
    assertFalse(start("kubectl get pods").isPlain());
  }
}
