package dev.swarmsim.cli.operate;

import static dev.swarmsim.cli.operate.ImportFixtures.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.base.text.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Undecided answers, and the lines that settle them. In a command, F is the cluster file. */
class AssumptionsTest {
  private static final String DRAIN = "safe F n1 --to drain --runs 1";

  @TempDir private Path home;
  private final InventedCluster cluster = new InventedCluster();
  private final List<String> lines = new ArrayList<>();

  private void save(ApiKind... unread) {
    var result =
        ImportFixtures.shell(home)
            .typing(cluster.saved(unread))
            .type("import", "-", "-o", home + "/c.cluster");
    assertEquals(0, result.exitCode(), result.err());
  }

  private TestTerminal.CommandResult type(String command) throws IOException {
    Path file = Files.writeString(home.resolve("lines.txt"), String.join("\r\n", lines));
    return ImportFixtures.shell(home)
        .type(
            Stream.of(command.split(" ", -1))
                .flatMap(word ->
                    word.equals("F")
                        ? Stream.of(
                            home + "/c.cluster",
                            "--assumptions",
                            file.toString(),
                            "--format",
                            "json")
                        : Stream.of(word))
                .toArray(String[]::new));
  }

  private Tree ask(int exitCode, String command) throws IOException {
    var result = type(command);
    assertEquals(exitCode, result.exitCode(), command + result.out() + result.err());
    return (Tree) Tree.fromJson(Json.parse(result.out()));
  }

  private static List<String> linesOf(Tree answer, String field) {
    return answer.trees(field).stream().map(one -> one.text("line")).toList();
  }

  /** The nodes are too full for another pod of web. */
  private void addWebhookOperatorAndAutoscaler() {
    cluster
        .deployment("shop/web", "2", "n1", "n2", "n3")
        .deployment("kube-system/cluster-autoscaler", "100m", "n2", "n3")
        .owned("example.org/v1", "Database", "db", "n1", "n2", "n3");
    cluster.add(
        ApiKind.BUDGET,
        "shop/db",
        "{spec: {maxUnavailable: 1, selector: {matchLabels: {app: db}}}}");
    cluster.add(
        ApiKind.VALIDATING_WEBHOOKS,
        "/gate",
        """
        webhooks: [{name: gate.example.org, rules: [{apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: ["*/*"]}]}]
        """);
    save();
  }

  @Test
  void undecidedAnswerHasItsLinesAndLikelyOutcome() throws IOException {
    addWebhookOperatorAndAutoscaler();

    Tree answer = ask(6, DRAIN);

    assertEquals("drain: safe.", answer.text("likely"));
    assertEquals(
        Set.of(
            "assume webhook gate.example.org admits",
            "assume operator Database.example.org replaces its pods",
            "assume node group example.org/pool=general grows to 6 nodes"),
        Set.copyOf(linesOf(answer, "settle")));
  }

  @Tag("slow")
  @Test
  void proposedLinesDecideTenQuestionsAndHideNoBudget() throws IOException {
    addWebhookOperatorAndAutoscaler();
    ask(6, "plan --runs 1 --on F -- drain n3 --ignore-daemonsets");
    lines.addAll(linesOf(ask(6, DRAIN), "settle"));

    assertEquals(lines, linesOf(ask(0, DRAIN), "usedAssumptions"));
    for (String question :
        List.of("check F", "safe F n2 --runs 1", "reboots F --runs 1", "survive F")) {
      ask(0, question);
    }
    for (String change :
        List.of(
            "rollout restart deployment/web",
            "set image deployment/web main=example.org/web:2",
            "scale deployment/web --replicas=5",
            "delete pod db-0",
            "drain n3 --ignore-daemonsets")) {
      ask(7, "plan --runs 1 --on F -- " + change + " -n shop");
    }
    cluster.add(
        ApiKind.BUDGET,
        "shop/web",
        "{spec: {maxUnavailable: 0, selector: {matchLabels: {app: web}}}}");
    save();
    assertContains("drain-blocked:shop/web", ask(9, "check F").text("verdict"));
  }

  @Test
  void nodeGroupGrowsOnlyToItsLimit() throws IOException {
    addWebhookOperatorAndAutoscaler();
    lines.addAll(
        List.of(
            "\ufeff# ours",
            "Assume  webhook *.example.org admits # reviewed",
            "assume node group * grows to 4 nodes"));

    ask(
        7,
        "plan --runs 1 --on F --save-run "
            + home
            + "/run.yaml -- scale deployment/web --replicas=5 -n shop");
    ask(8, "plan --runs 1 --on F -- scale deployment/web --replicas=6 -n shop");
    assertContains("adds added-1", type("run " + home + "/run.yaml").out());
  }

  @ParameterizedTest
  @CsvSource({
    "9, ''",
    "0, tolerate gaps of 1m",
    "9, tolerate gaps of 1ms",
    "9, tolerate gaps in other/* of 1m",
    "0, single-replica:shop/web it is a worker",
    "9, no-health-check:shop/web it has none"
  })
  void gapIsAcceptedOnlyAsStated(int exitCode, String line) throws IOException {
    cluster.deployment("shop/web", "1", "n1");
    save();
    lines.add(line);

    assertEquals(
        exitCode == 0 ? lines : List.of(), linesOf(ask(exitCode, DRAIN), "usedAssumptions"));
  }

  @Test
  void waivedLossOfTheQuorumIsStillShown() throws IOException {
    cluster.objects.replaceAll(node ->
        node.name().equals("n1")
            ? node.withLabel("node-role.kubernetes.io/control-plane", "")
            : node);
    save();
    lines.add("quorum:cluster it is a lab");

    assertTrue(
        ask(0, "survive F --only n1 --verify 0").trees("failures").getFirst().isOff("quorum"));
    ask(9, "safe F n1 --to remove --runs 1");
  }

  @Test
  void noWaiverMakesAHangingDrainSafe() throws IOException {
    cluster
        .deployment("shop/web", "1", "n1", "n2")
        .add(ApiKind.BUDGET, "shop/web", "{spec: {minAvailable: 2, selector: {}}}");
    save();
    lines.add("* we accept everything");

    ask(9, DRAIN);
  }

  @Test
  void budgetOfAnOperatorsPodsGetsNoFix() throws IOException {
    cluster
        .owned("example.org/v1", "Database", "db", "n1")
        .add(ApiKind.BUDGET, "shop/db", "{spec: {minAvailable: 1, selector: {}}}");
    save();

    Tree finding = ask(9, "check F --only drain-blocked").trees("findings").getFirst();

    assertEquals(Tree.Null.NULL, finding.get("fix"));
    assertContains("Database db", finding.text("advice"));
  }

  @Test
  void operatorCanLiftItsBudgetAndRemoveItsFinalizer() throws IOException {
    cluster
        .deployment("shop/web", "1", "n1", "n2")
        .add(
            ApiKind.BUDGET,
            "shop/web",
            """
            {metadata: {ownerReferences: [{apiVersion: example.org/v1, kind: Site, name: a, uid: a}]}, spec: {minAvailable: 2, selector: {}}}
            """);
    cluster.objects.replaceAll(
        one -> one.has("spec.nodeName") ? one.plus(Owners.FINALIZERS, "example.org/last") : one);
    save();

    lines.addAll(linesOf(ask(6, DRAIN), "settle"));

    assertEquals(
        List.of(
            "assume operator Site.example.org lifts its budgets",
            "assume finalizer example.org/last is removed"),
        lines);
    ask(0, DRAIN);
  }

  @Test
  void podOfAnUnsavedOwnerNeedsNoForce() throws IOException {
    cluster
        .owned("apps/v1", "DaemonSet", "agent", "n1", "n2")
        .owned("apps/v1", "StatefulSet", "db", "n1", "n2");
    save(ApiKind.DAEMON_SET, ApiKind.STATEFUL_SET, ApiKind.BUDGET);

    Tree answer = ask(6, DRAIN);

    assertFalse(answer.toString().contains("--force"));
    assertContains("assume there are no other poddisruptionbudgets", answer);
    assertEquals("drain: safe.", answer.text("likely"));
  }

  @Test
  void manifestsOnAClusterWithUnreadWebhooksAreUndecided() throws IOException {
    save(ApiKind.MUTATING_WEBHOOKS);
    Path manifest =
        Files.writeString(
            home.resolve("map.yaml"), "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}");

    lines.addAll(linesOf(ask(6, "check F --only webhook-deadlock -f " + manifest), "settle"));

    ask(0, "check F --only webhook-deadlock -f " + manifest);
  }

  @Test
  void nodeIsNotSafeWhilePodsAreMissing() throws IOException {
    cluster
        .deployment("kube-system/dns", "1", "n1")
        .deployment("shop/web", "1", "n3", "n3")
        .objects
        .removeIf(one -> one.text("spec.nodeName").equals("n3"));
    save(ApiKind.POD);

    assertEquals(
        List.of("assume unsaved pods do not matter"),
        linesOf(ask(6, "safe F n3 --to reboot --runs 1"), "settle"));
  }

  @ParameterizedTest
  @CsvSource({
    "assume webhook a allows, assume webhook NAMES admits",
    "assume there are no resourcequotes, did you mean resourcequotas",
    "assume node group a=b grows to 9 nodes, example.org/pool=general",
    "tolerate gaps of long, long"
  })
  void wrongLineIsRejectedWithItsPlace(String line, String hint) throws IOException {
    save();
    lines.addAll(List.of("", line));

    var result = type(DRAIN);

    assertEquals(2, result.exitCode());
    assertContains("lines.txt:2: ", result.err());
    assertContains(hint, result.err());
  }

  /** With --save-run, the copy is whole and starts every container. */
  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"drain", "reboot", "remove"})
  void reducedCopyOfALargeClusterHasTheSameHarm(String operation) throws IOException {
    cluster.deployment("shop/web", "1", "n1").deployment("shop/big", "2500m", "n1", "n2", "n3");
    Stream.of("n2", "n3")
        .forEach(node ->
            cluster.deployment(
                "other/" + node, "1m", Collections.nCopies(251, node).toArray(String[]::new)));
    save();
    String question = "safe F n1 --runs 1 --to " + operation;

    List<Tree> reduced = ask(9, question).trees("operations").getFirst().trees("harms");
    List<Tree> whole =
        ask(9, question + " --save-run " + home + "/run.yaml")
            .trees("operations")
            .getFirst()
            .trees("harms");

    assertEquals(whole.size(), reduced.size());
    for (int i = 0; i < whole.size(); i++) {
      assertEquals(
          whole.get(i).without("text").without("seconds"),
          reduced.get(i).without("text").without("seconds"));
      // A start or stop of a container and a period of its probe take up to a second each, and a
      // gap is rounded up.
      assertTrue(
          Math.abs(whole.get(i).number("seconds") - reduced.get(i).number("seconds")) <= 3,
          whole + " " + reduced);
    }
  }
}
