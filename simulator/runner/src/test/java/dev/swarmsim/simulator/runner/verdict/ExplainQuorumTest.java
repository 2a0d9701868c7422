package dev.swarmsim.simulator.runner.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.explain.ExplanationText;
import dev.swarmsim.simulator.run.repair.RepairStep;
import dev.swarmsim.simulator.run.repair.RepairWay;
import dev.swarmsim.simulator.run.terminal.TerminalLine;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The output of {@code explain quorum}. Its commands are typed as they are printed. */
final class ExplainQuorumTest {
  private static final long SECOND = 1_000_000_000L;
  private static final String SWARM = "orchestrator: swarm";
  private static final String KUBERNETES = "orchestrator: kubernetes";

  private WorldStage stage;

  static List<String> clusters() {
    return List.of(
        SWARM, KUBERNETES, KUBERNETES + ", static-pods: true", KUBERNETES + ", spare: 1");
  }

  private void form(String cluster) throws ScenarioException {
    String text =
        "{scenario: 1, name: s, cluster: {%s, managers: 3, workers: 3}}".formatted(cluster);
    stage = WorldStage.open(ScenarioRunner.reader().read("s.yaml", text), RunOptions.DEFAULT, 0);
  }

  /** Runs lines on the first manager, and lets the cluster settle. */
  private String type(String lines) {
    String own = lines.replaceAll("\\bm(?=\\d)", stage.nodeName("m1").replace("1", ""));
    String output = run(stage.nodeName("m1"), own);
    stage.runTo(stage.nowNanos() + 40 * SECOND);
    return output;
  }

  private String run(String machine, String lines) {
    var result = stage.commands().type(machine, lines, TerminalLine.Listener.NONE).result();
    assertTrue(stage.await(result, 600 * SECOND), lines);
    assertEquals(0, result.join().exitCode(), lines + "\n" + result.join().output());
    return result.join().stdout();
  }

  private String explain(String subject) {
    return String.join("\n", stage.explainer().of(subject)).replaceAll("\\bcp(?=\\d)", "m");
  }

  private void assertSays(String... parts) {
    String text = explain("quorum");
    for (String part : parts) {
      assertTrue(text.contains(part), text);
    }
  }

  /** Types the first way. */
  private void followAdvice() {
    follow(stage.explainer().repairPlan().first());
  }

  private void followAdviceForLostMachines() {
    follow(stage.explainer().repairPlan().ifGone());
  }

  private void follow(RepairWay way) {
    assertFalse(way.steps().isEmpty(), explain("quorum"));
    String printed = String.join("\n", stage.explainer().of("quorum"));
    for (RepairStep step : way.steps()) {
      step.lines().forEach(line -> assertTrue(printed.contains(line), line));
      step.lines().forEach(line -> run(step.machine(), line));
    }
    stage.runTo(stage.nowNanos() + 40 * SECOND);
  }

  private void assertTolerant() {
    assertSays("quorum: 3 of 3", "writes commit, and 1 more may fail");
    assertSays("to change: nothing");
    assertEquals(List.of(), stage.explainer().repairPlan().first().steps());
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "kill m3", "pause m3", "stop m3", "crash m3"})
  void forcedManagerNeverGetsToRemoveThoseWithMoreWrites(String fault) throws ScenarioException {
    form(SWARM);
    type("isolate m3");
    run("m3", "docker swarm init --force-new-cluster");
    run("m3", "docker service create -d --name minor --replicas 0 nginx");
    type("for s in a b; do docker service create -d --name $s --replicas 0 nginx; done; " + fault);

    for (int round = 0; round < 3 && !explain("quorum").contains("to change: nothing"); round++) {
      followAdvice();
    }

    assertTolerant();
    assertEquals("a\nb\n", type("docker service ls --format '{{.Name}}'"));
  }

  @ParameterizedTest
  @CsvSource({
    "m1, m3, kill m2",
    "m3, m1, kill m3",
    "m3, m1, pause m3",
    "m1, m3, crash m2",
    "m3, m1, crash m3"
  })
  void sideWithMoreWritesIsKeptIfItCanReturn(String major, String minor, String fault)
      throws ScenarioException {
    form(SWARM);
    type("isolate m3");
    run("m3", "docker swarm init --force-new-cluster");
    run(minor, "docker service create -d --name minor --replicas 0 nginx");
    run(major, "for s in a b; do docker service create -d --name $s --replicas 0 nginx; done");
    type(fault);
    assertSays("there are two clusters", "keep the cluster of " + major);

    for (int round = 0; round < 4 && !explain("quorum").contains("to change: nothing"); round++) {
      followAdvice();
    }

    assertTolerant();
    assertEquals("a\nb\n", run(major, "docker service ls --format '{{.Name}}'"));
  }

  @Test
  void dataInAContainerIsCopiedBeforeThatStops() throws ScenarioException {
    form(KUBERNETES + ", static-pods: true");
    run(
        "cp3",
        "sed -i 's#--data-dir=/var/lib/etcd#&-new#' /etc/kubernetes/manifests/etcd.yaml; sleep 20;"
            + " rm -rf /var/lib/etcd");
    // A leader that knows how far the member had got would make it exit.
    type("crash m1 m2; sleep 5; restart m1 m2; ssh m3 systemctl restart kubelet; sleep 90");
    type("kubectl create deployment web --image nginx; sleep 5; replace m1 m2");
    assertSays("copy the data out of its container on m3");

    followAdvice();

    assertEquals("deployment.apps/web\n", run("cp3", "kubectl get deployment web -o name"));
  }

  @Test
  void promotionInProgressIsAwaited() throws ScenarioException {
    form(SWARM);
    type("crash m2 m3");
    followAdviceForLostMachines();
    run("m1", "docker node rm --force m2 m3; docker node promote w1 w2");

    for (int second = 0; second < 30 && !explain("quorum").contains("3 of 3"); second++) {
      assertFalse(explain("quorum").matches("(?s).*(leave|add machines).*"), explain("quorum"));
      stage.runTo(stage.nowNanos() + SECOND);
    }

    assertTolerant();
  }

  @Test
  void onlyEtcdIsSavedWhileItRunsWithoutItsDirectory() throws ScenarioException {
    String text =
        "{scenario: 1, name: s, cluster: {%s, static-pods: true, managers: 1, workers: 1}}"
            .formatted(KUBERNETES);
    stage = WorldStage.open(ScenarioRunner.reader().read("s.yaml", text), RunOptions.DEFAULT, 0);
    type("kubectl create deployment web --image nginx");
    run("cp1", "rm -rf /var/lib/etcd");
    assertSays("save a snapshot on m1 at once");

    followAdvice();
    stage.runTo(stage.nowNanos() + 60 * SECOND);
    followAdvice();

    assertEquals("deployment.apps/web\n", type("kubectl get deployment web -o name"));
  }

  @ParameterizedTest
  @MethodSource("clusters")
  void commandsLeadFromALostQuorumToThreeVoters(String cluster) throws ScenarioException {
    form(cluster);
    type("crash m2 m3");
    assertSays("no quorum: 1 of 3", "m2 has no power", "start m2, m3", "new cluster on m1");

    followAdviceForLostMachines();
    assertSays("quorum: 1 of 1", "one more failure ends the quorum");

    if (cluster.contains("spare") || cluster.equals(SWARM)) {
      followAdvice();
    }
    if (!cluster.equals(SWARM)) {
      followAdviceForLostMachines();
    }
    assertSays("quorum: 3 of 3", "writes commit, and 1 more may fail", "to change: nothing");
  }

  @Test
  void swarmWithAutolockIsNeverForced() throws ScenarioException {
    form(SWARM);
    type("docker swarm update --autolock; sleep 5; backup m1; crash m2 m3");
    assertSays("start m2, m3", "do not force a new cluster on m1", "while autolock was off");
    assertFalse(explain("quorum").contains("--force-new-cluster"));

    type("crash m1");
    assertSays("if m1, m2, m3 are gone for good", "no way is known", "was made with autolock");
  }

  @Test
  void lockedManagersAreToldToUnlock() throws ScenarioException {
    form(SWARM);
    type("docker swarm update --autolock; sleep 5; crash m2 m3");
    assertSays("start m2, m3, and unlock m2, and unlock m3");
    type("restart m2 m3");
    assertSays("m2 is locked", "to change: unlock m2, and unlock m3; with 1 more");
    followAdvice();
    assertTolerant();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "systemctl restart docker",
        "docker swarm init --force-new-cluster || true",
        "crash m1"
      })
  void lastCopyBehindAnUnlockKeyIsNeverErased(String mishap) throws ScenarioException {
    form(SWARM);
    type("docker swarm update --autolock; sleep 5; replace m2 m3");
    type(mishap);

    assertSays(
        "erase none of these: m1:", "do not force a new cluster on m1", "decrypt its key file");
    assertFalse(stage.explainer().of("quorum").stream().anyMatch(ExplanationText::isDetail));
  }

  @Test
  void managerWhoseForceHasFailedRestartsBeforeItIsUnlocked() throws ScenarioException {
    form(SWARM);
    type("docker swarm update --autolock; sleep 5; crash m2 m3");
    type("docker swarm init --force-new-cluster || true");

    assertSays("would erase", "restart docker on m1");
    followAdvice();
    assertTolerant();
  }

  @ParameterizedTest
  @CsvSource({"m1, m3", "m3, m1"})
  void changedAddressIsNoPartition(String moved, String healthy) throws ScenarioException {
    form(SWARM);
    type("readdress %s --ip 10.9.0.8; crash m2".formatted(moved));

    assertSays(moved + " has a new address, but its peers call the old one", healthy + " is up");
    assertFalse(explain("quorum").contains("heal the network"), explain("quorum"));
    followAdvice();
    assertTolerant();
  }

  @Test
  void formerMemberOfAMachineThatJoinedAgainIsNamed() throws ScenarioException {
    form(SWARM);
    type("replace m3");
    type("ssh m3 docker swarm join --token $(docker swarm join-token -q manager) m1");
    assertSays("3 of 4", "m3 has joined again", "remove the old node of m3");

    type("crash m3");

    assertSays("no quorum: 2 of 4", "to change: start m3; with 1 more", "if m3 is gone");
    followAdvice();
    followAdvice();
    assertTolerant();
  }

  @ParameterizedTest
  @MethodSource("clusters")
  void commandsReplaceOneLostVoter(String cluster) throws ScenarioException {
    form(cluster);
    type("crash m3");
    assertSays("quorum: 2 of 3", "to change: start m3");
    followAdviceForLostMachines();

    assertTolerant();
  }

  @ParameterizedTest
  @MethodSource("clusters")
  void commandsRestoreABackupWithoutASurvivor(String cluster) throws ScenarioException {
    form(cluster);
    type("backup m1; crash m2 m3; crash m1");
    assertSays("no quorum: 0 of 3", "are gone for good", "restore the backup \"backup\"");
    followAdviceForLostMachines();

    assertSays("quorum: 1 of 1", "writes commit");
  }

  @ParameterizedTest
  @CsvSource({SWARM, KUBERNETES})
  void partitionIsHealedAndNeverForced(String cluster) throws ScenarioException {
    form(cluster);
    type("isolate m2; isolate m3");

    assertSays("m2 is cut off", "to change: heal the network");
    assertFalse(explain("quorum").contains("force"), explain("quorum"));
  }

  @ParameterizedTest
  @CsvSource({SWARM, KUBERNETES})
  void eachMissingVoterGetsItsOwnRemedy(String cluster) throws ScenarioException {
    form(cluster);
    type("pause m2; replace m3");

    assertSays("m2 is paused", "m3 has no data", "to change: resume m2; with 1 more");
  }

  @ParameterizedTest
  @CsvSource({SWARM, KUBERNETES})
  void electionsLeadHereOnlyWithoutAQuorum(String cluster) throws ScenarioException {
    form(cluster);
    assertFalse(explain("elections").contains("explain quorum"));

    type("crash m2 m3");

    assertTrue(explain("elections").contains("start m2, m3; explain quorum"));
  }

  @ParameterizedTest
  @MethodSource("clusters")
  void commandsReplaceAVoterThatHasLostItsDisk(String cluster) throws ScenarioException {
    form(cluster);
    type("replace m3");
    assertSays("m3 has no data", "let m3 join");

    followAdvice();

    assertTolerant();
  }

  @ParameterizedTest
  @MethodSource("clusters")
  void restoreIsNotOfferedWithoutABackup(String cluster) throws ScenarioException {
    form(cluster);
    type("crash m2 m3; crash m1");
    assertSays("no way is known");
    assertEquals(List.of(), stage.explainer().repairPlan().ifGone().steps());
  }

  @ParameterizedTest
  @CsvSource({
    SWARM + ", docker service create -d --name late nginx, service late was created",
    KUBERNETES + ", kubectl create configmap late, configmap late was created"
  })
  void writeThatABackupLacksIsNamedBeforeTheRestore(String cluster, String write, String loss)
      throws ScenarioException {
    form(cluster);
    type("backup m1; " + write);
    assertFalse(explain("quorum").contains(loss));
    type("crash m2 m3; crash m1");
    assertSays("lacks these acknowledged writes: " + loss + "\n");
  }

  @Test
  void twoSwarmsAreNamedAndTheOneThatIsGivenUpIsCopiedFirst() throws ScenarioException {
    form(SWARM);
    type("isolate m1; docker swarm init --force-new-cluster; echo x | docker config create new -");
    run("m2", "echo x | docker config create a -; echo x | docker config create b -");
    assertSays("there are two clusters", "config new was created", "copy the data of m1");
    followAdvice();
    followAdvice();
    assertEquals("a\nb\n", type("docker config ls --format {{.Name}}"));
    assertSays("quorum: 3 of 3", "some or all of them are in m1:/root/swarm.before");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "mv DIR/etcd.yaml /tmp | mv /tmp/etcd.yaml",
        "mv DIR/../pki/etcd/server.crt /root; reboot | cp /root/server.crt",
        "rm DIR/etcd.yaml | kubeadm init phase etcd local",
        "sed -i s/--client-ca-file/--client-ca/ DIR/kube-apiserver.yaml | control-plane apiserver",
        "sed -i s#dir=/var/lib/etcd#dir=/var/lib/ectd# DIR/etcd.yaml | --data-dir=/var/lib/etcd#"
      })
  void bothExplanationsCorrectAManifestAndEraseNothing(String mistake, String command)
      throws ScenarioException {
    String text =
        "{scenario: 1, name: s, cluster: {%s, static-pods: true, managers: 1, workers: 2}}"
            .formatted(KUBERNETES);
    stage = WorldStage.open(ScenarioRunner.reader().read("s.yaml", text), RunOptions.DEFAULT, 0);
    type("kubectl create configmap kept; " + mistake.replace("DIR", "/etc/kubernetes/manifests"));
    stage.runTo(stage.nowNanos() + 120 * SECOND);
    assertSays(command);
    assertTrue(explain("etcd").contains(command), explain("etcd"));

    while (!stage.explainer().repairPlan().first().steps().isEmpty()) {
      RepairWay way = stage.explainer().repairPlan().first();
      assertTrue(way.steps().stream().allMatch(step -> step.kind() == RepairStep.Kind.MILD));
      assertTrue(stage.nowNanos() < 900 * SECOND, explain("quorum"));
      follow(way);
    }
    type("kubectl get configmap kept && kubectl create configmap late");
  }

  @Test
  void swarmThatAWorkerHasBegunGivesWayToTheOriginal() throws ScenarioException {
    form(SWARM);
    type("docker service create -d --name shop nginx");
    run("w1", "docker swarm leave; docker swarm init; echo x | docker config create a -");
    run("w1", "echo x | docker config create b -");
    assertSays("there are two clusters", "let w1 leave");
    followAdvice();
    assertTolerant();
    assertTrue(type("docker service ls").contains("shop"));
  }

  @Test
  void resetKeepsTheOldDataAndAUsersOwnStaticPod() throws ScenarioException {
    form(KUBERNETES + ", static-pods: true");
    run(
        "cp2",
        "kubectl run mine --image nginx --dry-run=client -o yaml >"
            + " /etc/kubernetes/manifests/mine.yaml");
    type(
        "ssh m2 mv /etc/kubernetes/manifests/etcd.yaml /tmp; sleep 60; ssh m2 rm -r"
            + " /var/lib/etcd/member/wal");
    assertSays("reset m2", "kubectl delete pod -n kube-system --force");
    followAdvice();
    assertTolerant();
    type("kubectl get pod mine-m2 && ssh m2 test -f /var/lib/etcd.old/member/snap/db");
  }

  @ParameterizedTest
  @ValueSource(strings = {"mkdir /var/lib/etcd/lost+found", "rm -r /var/lib/etcd/member"})
  void resetEmptiesEtcdsDirectoryButLeavesItForAMountedDisk(String before)
      throws ScenarioException {
    form(KUBERNETES + ", static-pods: true");
    type("ssh m2 mv /etc/kubernetes/manifests/etcd.yaml /tmp; sleep 60");
    run("cp2", "rm -r /var/lib/etcd/member/wal; " + before);

    explain("quorum")
        .lines()
        .dropWhile(line -> !line.contains("kubeadm reset"))
        .limit(2)
        .forEach(line -> run("cp2", line));

    assertEquals("", run("cp2", "test -d /var/lib/etcd.old/member && ls -A /var/lib/etcd"));
  }

  @Test
  void quotaBelowTheLiveDataIsRaised() throws ScenarioException {
    form(KUBERNETES);
    type("etcd-quota 16k");
    followAdvice();
    assertTolerant();
  }

  @Test
  void managerWithAnExpiredCertificateJoinsAgain() throws ScenarioException {
    form(SWARM);
    type("docker swarm update --cert-expiry 1h; docker swarm ca --rotate -d; sleep 60; crash m3");
    stage.runTo(stage.nowNanos() + 7_500 * SECOND);
    type("restart m3");
    assertSays("m3 cannot use its data: the certificate of m3 has expired");
    followAdvice();
    assertTolerant();
  }

  @Test
  void obstacleDespiteAQuorumIsNamed() throws ScenarioException {
    form(KUBERNETES);
    type("for node in m1 m2 m3; do kill $node --process api-server; done");

    assertSays("quorum: 3 of 3", "because clients reach no working API server", "do not force");
  }

  @ParameterizedTest
  @CsvSource({
    SWARM + ", docker service create -d --name quorum nginx, service quorum",
    KUBERNETES + ", kubectl create deployment quorum --image nginx, deployment quorum"
  })
  void workloadOfThatNameIsStillExplained(String cluster, String create, String title)
      throws ScenarioException {
    form(cluster);
    type(create);

    assertTrue(explain("quorum").startsWith(title), explain("quorum"));
    assertTrue(explain("the quorum").startsWith("quorum: 3 of 3"));
  }

  @Test
  void helpNamesTheFaultsAndThisSubject() throws ScenarioException {
    form(SWARM);

    assertTrue(type("help").matches("(?s).*Faults.* crash .*explain quorum.*"));
  }
}
