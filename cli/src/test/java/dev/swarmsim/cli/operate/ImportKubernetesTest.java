package dev.swarmsim.cli.operate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.kube.imported.ClusterCapture;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.kube.imported.CustomResources;
import dev.swarmsim.simulator.kube.imported.ImportedKinds;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The first kubectl on the path of these tests is a script that prints files. */
@DisabledOnOs(OS.WINDOWS)
class ImportKubernetesTest {
  /** An import with a lost node, and with pods that are pending, not ready or without an image. */
  private static final Path EXAMPLE = Path.of("src/test/resources/ailing.cluster");

  private static final String KUBECTL =
      """
      #!/bin/sh
      echo "$*" >> "$HOME/calls"
      if [ "$1" = version ]; then echo '{"serverVersion": {"gitVersion": "v1.33.5-eks-1"}}'; exit; fi
      if [ "$2" = crd ]; then printf 'crd/%s.example.com\\n' gadgets widgets; exit; fi
      case $2 in *,*) exit 1 ;; esac
      if [ -f "$HOME/$2.error" ]; then while read -r line; do echo "$line" >&2; done < "$HOME/$2.error"; exit 1; fi
      read -r line < "$HOME/$2"; printf '%s\\n' "$line"
      """;

  @TempDir private Path home;

  private TestTerminal.CommandResult type(String line) {
    return ImportFixtures.shell(home)
        .with("PATH", home.toString())
        .type(
            DockerCommandLine.parse(line).stream()
                .map(word -> word.replace("~/", home + "/"))
                .toArray(String[]::new));
  }

  private void installKubectl() throws IOException {
    assertTrue(Files.writeString(home.resolve("kubectl"), KUBECTL).toFile().setExecutable(true));
    ClusterCapture shop = read(EXAMPLE);
    for (ApiKind kind : ImportedKinds.ALL) {
      Files.writeString(
          home.resolve(ImportedKinds.resource(kind)),
          Tree.of("apiVersion", "v1", "kind", "List", "items", shop.all(kind)) + "\n");
    }
    for (String name : CustomResources.FIXED_LISTS) {
      list(name, "");
    }
    list(CustomResources.DEFINITIONS, definition("Widget") + "," + definition("Gadget"));
    list("gadgets.example.com", "");
    list(
        "widgets.example.com",
        """
        {"apiVersion": "example.com/v1", "kind": "Widget", "spec": {"key": "hunter2"}, \
        "metadata": {"namespace": "default", "name": "one", "uid": "1"}}\
        """);
  }

  private void list(String name, String items) throws IOException {
    Files.writeString(home.resolve(name), "{\"kind\": \"List\", \"items\": [" + items + "]}\n");
  }

  private static String definition(String kind) {
    return """
    {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", \
    "metadata": {"name": "%ss.example.com", "uid": "1"}, "spec": {"group": "example.com", \
    "scope": "Namespaced", "names": {"kind": "%s"}, "versions": [{"name": "v1", "served": true}]}}\
    """
        .formatted(kind.toLowerCase(Locale.ROOT), kind);
  }

  private static ClusterCapture read(Path file) throws IOException {
    return ClusterFile.parse(Files.readString(file)).capture();
  }

  private void failOn(ApiKind kind, String error) throws IOException {
    Files.writeString(home.resolve(ImportedKinds.resource(kind) + ".error"), error + "\n");
  }

  @Test
  void kubectlOnlyListsAndNeverSecrets() throws IOException {
    installKubectl();

    var result = type("import --orchestrator kubernetes --context prod -o ~/my.cluster");

    assertTrue(result.out().startsWith("read Kubernetes v1.33.5-eks-1: 5 nodes"), result.err());
    assertFalse(result.out().contains(ImportedKinds.roleCommand()));
    for (String call : Files.readAllLines(home.resolve("calls"))) {
      assertTrue(
          call.matches(
              "(version|get (?!secret)\\S+ --all-namespaces) --output=json( --show-managed-fields)?"
                  + " --context=prod"),
          call);
    }
    assertEquals(Map.of(), read(home.resolve("my.cluster")).unread());
  }

  @Test
  void forbiddenKindIsUnknown() throws IOException {
    installKubectl();
    failOn(
        ApiKind.BUDGET, "Error from server (Forbidden): poddisruptionbudgets.policy is forbidden");

    var result = type("import --kubeconfig ~/config -o ~/my.cluster");

    assertTrue(
        result.out().contains("unknown, since forbidden: poddisruptionbudgets"), result.err());
    assertTrue(result.out().contains(ImportedKinds.roleCommand()));
    assertEquals(Map.of(ApiKind.BUDGET, "forbidden"), read(home.resolve("my.cluster")).unread());
  }

  @ParameterizedTest
  @CsvSource({
    "Error from server (Forbidden): no, --verb=list --resource=gadgets.example.com",
    "Error from server: conversion webhook failed, 'kubectl get failed: gadgets.example.com'"
  })
  void unreadableCustomKindCostsOnlyItself(String error, String note) throws IOException {
    installKubectl();
    Files.writeString(home.resolve("gadgets.example.com.error"), error + "\n");
    String manifest =
        "{apiVersion: example.com/v1, kind: %s, metadata: {name: one}, spec: {key: hunter2}}";
    Files.writeString(home.resolve("widget.yaml"), manifest.formatted("Widget"));
    Files.writeString(home.resolve("gadget.yaml"), manifest.formatted("Gadget"));

    var result = type("import --orchestrator kubernetes --with-values -o ~/my.cluster");

    assertTrue(result.out().contains(note), result.out() + result.err());
    assertFalse(Files.readString(home.resolve("my.cluster")).contains("hunter2"));
    assertEquals(0, type("plan --on ~/my.cluster -f ~/widget.yaml").exitCode());
    assertEquals(6, type("plan --on ~/my.cluster -f ~/gadget.yaml --runs 1").exitCode());
  }

  @Test
  void undecidedPlanGivesEachReasonOnceAndInShortLines() throws IOException {
    Files.writeString(
        home.resolve("new.yaml"),
        Stream.of("Widget", "Gadget", "Gizmo")
            .map("---\n{apiVersion: example.com/v1, kind: %s, metadata: {name: one}}\n"::formatted)
            .collect(Collectors.joining()));

    List<String> lines =
        type("plan --on " + EXAMPLE + " -f ~/new.yaml --runs 1").out().lines().toList();

    for (String once : List.of("0 to add", "Widget, which was", "Gizmo, which was")) {
      assertEquals(1, lines.stream().filter(line -> line.contains(once)).count(), once + lines);
    }
    for (String line : lines) {
      assertTrue(line.length() <= 120 || line.contains(home.toString()), line);
    }
  }

  @Test
  void lostConnectionWritesNoFile() throws IOException {
    installKubectl();
    failOn(ApiKind.SERVICE, "Unable to connect to the server: EOF\nsecond line");

    var result = type("import --orchestrator kubernetes -o ~/my.cluster");

    assertEquals(3, result.exitCode());
    assertTrue(
        result.err().contains("kubectl get services failed: Unable to connect"), result.err());
    assertTrue(result.err().endsWith("second line\n"), result.err());
    assertFalse(result.err().contains("clusterrole"), result.err());
    assertFalse(Files.exists(home.resolve("my.cluster")));
  }

  @Test
  void printedCommandSavesWhatALiveImportReads() throws Exception {
    var without = type("import --orchestrator kubernetes -o ~/my.cluster");
    assertTrue(without.err().contains(ImportedKinds.saveCommand()), without.err());
    installKubectl();
    var shell =
        new ProcessBuilder("/bin/sh", "-c", ImportedKinds.saveCommand()).directory(home.toFile());
    shell.environment().putAll(Map.of("PATH", home + ":/bin:/usr/bin", "HOME", home.toString()));
    assertEquals(0, shell.start().waitFor());
    Files.writeString(
        home.resolve("windows.json"),
        Files.readString(home.resolve("saved.json")).replace("\n", "\r\n"),
        StandardCharsets.UTF_16);

    type("import --orchestrator kubernetes -o ~/live.cluster");
    type("import ~/saved.json -o ~/saved.cluster");
    type("import ~/windows.json -o ~/windows.cluster");

    var live = read(home.resolve("live.cluster")).objects();
    assertEquals(live, read(home.resolve("saved.cluster")).objects());
    assertEquals(live, read(home.resolve("windows.cluster")).objects());
    for (String name : List.of("live.cluster", "saved.cluster")) {
      CustomResources custom = read(home.resolve(name)).custom();
      assertEquals(Set.of("Widget.example.com default/one"), custom.objects().keySet());
      assertEquals(Map.of(), custom.unread());
    }
  }

  @Test
  void scenarioStartsFromAClusterFile() {
    var result = type("run ../docs/examples/drain-shop.yaml");

    assertEquals(0, result.exitCode(), result.out() + result.err());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          9 | safe F w2 --to drain --runs 1 | its volume disk-1 is tied to zone=b
          0 | safe F w3 --to drain --runs 1 | drain: safe.
          2 | safe F w3 --to demote | cannot demote
          9 | reboots F --runs 1 --down 10s | maintenance window for cp1, w2.
          9 | survive F --only zone=b --verify 0 | a stateful set replaces no pod
          0 | diff F F | No changes.
          2 | diff F ../docs/examples/shop.swarm | compare two imports of one cluster
          7 | plan --on F --runs 1 -- kubectl scale deployment/web --replicas=4 | replicas: 3 -> 4
          8 | plan --on F -- scale deployment/absent --replicas=4 | not found
          2 | plan --on F -- get pods | changes the cluster
          2 | plan --on F -- label deployment/web a=b --dry-run=server | omit --dry-run
          2 | plan --on F -- delete --help | changes the cluster
          7 | plan --on F --runs 1 -- label deployment/web a=b --dry-run=none | 1 to change
          2 | plan --on F --failing 0.5 -- rollout restart deployment/web | need a swarm
          2 | plan --on F -k ~/ | there is no kubectl on the PATH
          2 | plan --on ../docs/examples/shop.swarm -f ~/a.yaml | need a Kubernetes cluster
          2 | rebalance F | plan a kubectl rollout restart instead
          0 | recover F | The cluster has a quorum
          7 | recover F --down cp1 --runs 1 | Only if that is impossible, restore etcd on cp1
          2 | recover F --down cp1 --from w1 | must be a surviving control plane
          """)
  void adviceHasTheExitCodesOfASwarm(int exitCode, String line, String text) {
    var result = type(line.replace(" F", " " + EXAMPLE));

    assertEquals(exitCode, result.exitCode(), result.out() + result.err());
    assertTrue((result.out() + result.err()).contains(text), result.out() + result.err());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-f ~/new.yaml",
        "-f ~/",
        "-f -",
        "-- apply --filename -",
        "-- apply --filename=-",
        "-- apply -f-",
        "-- apply -Rf -"
      })
  void planReadsManifestsFromFilesAndStandardInput(String source) throws IOException {
    String manifest = "{apiVersion: v1, kind: ConfigMap, metadata: {name: new}}";
    Files.writeString(home.resolve("new.yaml"), manifest);

    var result =
        ImportFixtures.shell(home)
            .typing(manifest)
            .type(
                DockerCommandLine.parse("plan --on " + EXAMPLE + " --runs 1 " + source).stream()
                    .map(word -> word.replace("~/", home + "/"))
                    .toArray(String[]::new));

    assertEquals(7, result.exitCode(), result.out() + result.err());
    assertTrue(result.out().contains("+ configmap default/new"), result.out());
  }

  @Test
  void planHasTheJsonFieldsOfASwarm() {
    Function<String, List<Set<?>>> fields =
        line -> {
          var plan = (Map<?, ?>) Json.parse(type("plan --runs 2 --format json --on " + line).out());
          var change = (Map<?, ?>) ((List<?>) plan.get("changes")).getFirst();
          return List.of(
              plan.keySet(), change.keySet(), ((Map<?, ?>) change.get("tasks")).keySet());
        };

    List<Set<?>> ofSwarm = fields.apply("../docs/examples/shop.swarm -- service scale shop_web=1");
    List<Set<?>> ofCluster = fields.apply(EXAMPLE + " -- scale deployment/web --replicas=1");

    for (int i = 0; i < ofSwarm.size(); i++) {
      assertTrue(ofCluster.get(i).containsAll(ofSwarm.get(i)), ofCluster + " " + ofSwarm);
    }
  }

  @Test
  void printedCommandsQuoteTheirPaths() throws IOException {
    Files.createFile(Files.createDirectory(home.resolve("my chart")).resolve("Chart.yaml"));

    String error = type("check -f '~/my chart'").err();

    assertTrue(error.contains("helm template '" + home + "/my chart' |"), error);
  }
}
