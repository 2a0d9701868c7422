package dev.swarmsim.simulator.kube.imported;

import static dev.swarmsim.simulator.kube.imported.SavedCluster.imported;
import static dev.swarmsim.simulator.kube.imported.SavedCluster.yaml;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.engine.imported.ImportException;
import dev.swarmsim.simulator.kubectl.text.GoYaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class ClusterFileTest {
  private final SavedCluster shop = SavedCluster.shop();

  private static void assertNote(ClusterFile file, String part) {
    assertTrue(file.notes().stream().anyMatch(note -> note.contains(part)), file.notes()::toString);
  }

  private static void assertRejected(String part, Executable action) {
    String message = assertThrows(ImportException.class, action).getMessage();
    assertTrue(message.contains(part) && !message.contains("PLANTED"), message);
  }

  private String each(Function<Tree, String> format, String separator) {
    return shop.objects().stream().map(format).collect(Collectors.joining(separator));
  }

  @Test
  void everyFormOfSavedOutputGivesTheSameFile() {
    String list = GoYaml.of(shop.list());
    List<String> forms =
        List.of(
            list,
            "\ufeff" + list.replace("\n", "\r\n"),
            "ops@host:~$ kubectl get all -o yaml\nWarning: v1 is old\n" + list + "ops@host:~$ ",
            "PS C:\\> kubectl get all -o json\r\n" + shop.list() + "\r\nPS C:\\> ",
            each(GoYaml::of, "---\n"),
            each(GoYaml::of, ""),
            each(Tree::toString, "\n"),
            each(
                Tree::toString,
"""

==== START logs for container a ====
{"cut
kind: [
==== END logs for container a ====
"""));

    for (String form : forms) {
      assertEquals(shop.imported().text(), imported(form).text(), form.substring(0, 40));
    }
  }

  @Test
  void timeOfACopiedFileIsIgnored() {
    var collector = new ClusterCollector();
    collector.read("saved.json", shop.list().toString());
    Instant last = Instant.parse("2026-12-27T17:12:03Z");

    assertEquals(last.plusSeconds(90), collector.savedAt(last.plusSeconds(90)));
    assertEquals(last, collector.savedAt(last.plusSeconds(86_400)));
    collector.read("saved.json", "{\"at\": \"2026-12-28T00:00:00Z\"}");
    assertEquals(Instant.parse("2026-12-28T00:00:00Z"), collector.savedAt(last));
  }

  @Test
  void fileHasNoPrivateValue() {
    SavedCluster saved =
        shop.plus(
                yaml(
                    "{apiVersion: v1, kind: Secret, metadata: {name: s, namespace: default, uid:"
                        + " u}, stringData: {a: PLANTED}}"))
            .edit(
                "ReplicaSet",
                ".*",
                set ->
                    set.with("metadata.annotations", shop.get("Deployment", "web").annotations()))
            .edit(
                "Service",
                "web",
                one ->
                    one.withAnnotation(
                        "kubectl.kubernetes.io/last-applied-configuration", "{PLANTED"))
            .edit(
                "Pod",
                "db-0",
                pod ->
                    pod.with("status.message", "PLANTED")
                        .with("spec.future", "PLANTED")
                        .with("spec.securityContext.windowsOptions.gmsaCredentialSpec", "PLANTED"));

    ClusterFile file = saved.imported();

    assertFalse(file.text().contains("PLANTED"));
    assertFalse(file.text().contains("UExBTlRFRC"), "PLANTED in Base64");
    assertNote(file, "objects of the kinds Secret (v1)");
  }

  @Test
  void lastAppliedConfigurationHasTheObjectsPlaceholders() {
    Tree web = shop.imported().capture().all(ApiKind.DEPLOYMENT).getLast();
    Tree applied =
        SavedCluster.json(
            web.annotations().value("kubectl.kubernetes.io/last-applied-configuration"));
    String path = "spec.template.spec.containers";

    assertEquals(web.trees(path).getFirst().get("env"), applied.trees(path).getFirst().get("env"));
  }

  @Test
  void kindThatWasNotReadIsUnknownAndNotEmpty() {
    String text = shop.without("PodDisruptionBudget", ".*").list().toString();

    assertFalse(imported(text).capture().knows(ApiKind.BUDGET));
    assertNote(imported(text), "poddisruptionbudgets");
    assertTrue(
        imported(text + "\n{\"read\": \"poddisruptionbudgets.v1.policy\"}")
            .capture()
            .knows(ApiKind.BUDGET));
  }

  @Test
  void otherVersionsKindsAndFieldsAreNoted() {
    SavedCluster saved =
        shop.edit("Pod", "db-0", pod -> pod.with("spec.workloadRef.name", "a"))
            .plus(yaml("{apiVersion: argoproj.io/v1alpha1, kind: Rollout, metadata: {name: r}}"));

    ClusterFile file =
        imported("{\"serverVersion\": {\"gitVersion\": \"v1.35.1+k3s1\"}}\n" + saved.list());

    assertNote(file, "Rollout (argoproj.io/v1alpha1)");
    assertNote(file, "Pod.spec.workloadRef");
    assertNote(file, "v1.35.1+k3s1 behaves as the simulated Kubernetes 1.34");
  }

  @Test
  void foreignPartsAreNamed() {
    ClusterFile file =
        shop.edit("Node", "w1", node -> node.withLabel("karpenter.sh/nodepool", "a"))
            .edit("Pod", "huge.*", pod -> pod.with("spec.schedulerName", "volcano"))
            .edit(
                "StatefulSet",
                "db",
                set ->
                    set.plus(
                        Owners.PATH,
                        yaml("{apiVersion: acid.zalan.do/v1, kind: Postgres, name: p, uid: u}")))
            .plus(
                yaml(
                    "{apiVersion: admissionregistration.k8s.io/v1, kind:"
                        + " ValidatingWebhookConfiguration, metadata: {name: v, uid: v}, webhooks:"
                        + " [{name: a.example.com}]}"))
            .imported();

    assertEquals(
        new ForeignParts(
            List.of("a.example.com"),
            List.of(),
            List.of("karpenter"),
            List.of("Postgres.acid.zalan.do"),
            List.of("volcano")),
        file.foreignParts());
  }

  @Test
  void unusableInputIsRejectedWithoutQuotingIt() {
    String json = shop.list().toString();
    String yaml = GoYaml.of(shop.list());

    assertRejected("line 2 is damaged or cut off", () -> imported("$\n" + json.substring(0, 9000)));
    assertRejected(
        "damaged or cut off", () -> imported(yaml.substring(0, yaml.indexOf("\n- ", 9000))));

    assertRejected("a copy needs the nodes", () -> shop.without("Node", ".*").imported());
    assertRejected(
        "and no manifests",
        () -> shop.edit("Job", ".*", job -> job.without("metadata.uid")).imported());
    assertRejected(
        "\"web\" is invalid",
        () ->
            shop.edit("Deployment", "web", one -> one.with("spec.replicas", "PLANTED")).imported());
  }

  @Test
  void fileIsReadAsItWasWritten() {
    ClusterFile file = shop.imported();

    assertEquals(file.capture(), ClusterFile.parse(file.text().replace("\n", "\r\n")).capture());
  }

  @Test
  void damagedOrNewerFileIsRejected() {
    String text = shop.imported().text();

    assertRejected(
        "checksum", () -> ClusterFile.parse(text.replace("\"replicas\":3", "\"replicas\":2")));
    assertRejected(
        "newer swarmsim",
        () -> ClusterFile.parse(text.replaceFirst("kubernetes [12]\"", "kubernetes 3\"")));
  }

  /** The example was written in format 1, and must never be written again. */
  @Test
  void fileOfTheFirstFormatOpens() throws IOException {
    ClusterFile file =
        ClusterFile.parse(Files.readString(Path.of("../../cli/src/test/resources/ailing.cluster")));

    assertEquals(
        "Kubernetes v1.34.3: 5 nodes, 13 pods, 4 deployments, 1 statefulset, 1 daemonset",
        file.summary());
  }

  @Test
  void commandsOfTheManualAreThoseThatImportPrints() throws IOException {
    String page =
        Files.readString(Path.of("../../docs/reference/cluster-file.md")).replace("\\\n", "");

    assertTrue(page.contains(ImportedKinds.roleCommand()), ImportedKinds.roleCommand());
    assertTrue(page.contains(ImportedKinds.saveCommand()), ImportedKinds.saveCommand());
    assertFalse(ImportedKinds.ALL.contains(ApiKind.SECRET));
  }
}
