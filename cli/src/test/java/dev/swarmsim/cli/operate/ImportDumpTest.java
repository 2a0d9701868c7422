package dev.swarmsim.cli.operate;

import static dev.swarmsim.cli.operate.ImportFixtures.assertContains;
import static dev.swarmsim.cli.operate.ImportFixtures.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.TreeJson;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.archive.Tar;
import dev.swarmsim.simulator.kube.imported.ClusterCapture;
import dev.swarmsim.simulator.kube.imported.ClusterCollector;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.kubectl.text.GoYaml;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Dumps in the layouts of common collectors. */
class ImportDumpTest {
  private static final List<ApiKind> SAVED =
      List.of(ApiKind.POD, ApiKind.REPLICA_SET, ApiKind.DEPLOYMENT, ApiKind.BUDGET);

  @TempDir private Path home;
  private final InventedCluster cluster =
      new InventedCluster()
          .deployment("shop/web", "1", "n1", "n2")
          .deployment("kube-system/dns", "1", "n3");
  private final SortedMap<String, String> files = new TreeMap<>();

  private void save(String layout, String... namespaces) {
    files.put("/nodes.json", cluster.list(ApiKind.NODE, "").toString());
    for (String namespace : namespaces) {
      for (ApiKind kind : SAVED) {
        Tree list = cluster.list(kind, namespace);
        files.put(
            layout.replace("KIND", kind.plural()).replace("NS", namespace),
            layout.endsWith("yaml")
                ? GoYaml.of(list)
                : layout.contains("array") ? TreeJson.of(list.get("items")) : list.toString());
      }
    }
  }

  private void saveAll() {
    save("/NS/KIND.json", "shop", "kube-system", "kube-public");
  }

  private Path directory() throws IOException {
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path path = home.resolve("dump" + file.getKey());
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.getValue());
    }
    return home.resolve("dump");
  }

  private TestTerminal.CommandResult type(Path dump) {
    return ImportFixtures.shell(home).type("import", dump.toString(), "-o", "-");
  }

  private ClusterCapture imported(Path dump) {
    var result = type(dump);
    assertEquals(0, result.exitCode(), result.err());
    assertFalse((result.out() + result.err()).contains("PLANTED"));
    return ClusterFile.parse(result.out()).capture();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/NS/KIND.json",
        "/cluster-resources/KIND/NS.json",
        "/image/namespaces/NS/core/KIND.yaml",
        "/arrays/NS/core_v1_KIND.json"
      })
  void everyLayoutGivesTheWholeCluster(String layout) throws IOException {
    save(layout, "shop", "kube-system", "kube-public");
    files.put(
        "/shop/web/logs.txt",
        cluster.list(ApiKind.POD, "shop").toString().replace("web-abc-", "logged-"));
    files.put(
        "/metrics/nodes.yaml",
        "apiVersion: metrics.k8s.io/v1beta1\nkind: NodeMetrics\nmetadata: {name: n9}");
    files.put(
        "/secrets.yaml",
        "apiVersion: v1\nkind: Secret\nmetadata: {name: s}\nstringData: {a: PLANTED}");

    ClusterCapture capture = imported(directory());

    assertEquals(
        List.of(3, 2, 2, 0), SAVED.stream().map(kind -> capture.all(kind).size()).toList());
    assertEquals(3, capture.all(ApiKind.NODE).size());
    assertTrue(SAVED.stream().allMatch(capture::knows), capture.partial().toString());
  }

  private Path tar() throws IOException {
    try (var out = new GZIPOutputStream(Files.newOutputStream(home.resolve("tar")))) {
      out.write(FileContent.bytes(Tar.write(files)));
    }
    return home.resolve("tar");
  }

  @Test
  void archivesAreReadWithoutUnpacking() throws IOException {
    saveAll();
    try (var zip = new ZipOutputStream(Files.newOutputStream(home.resolve("zip")))) {
      for (Map.Entry<String, String> file : files.entrySet()) {
        zip.putNextEntry(new ZipEntry("dump" + file.getKey()));
        zip.write(file.getValue().getBytes(StandardCharsets.UTF_16));
      }
    }

    assertEquals(3, imported(home.resolve("zip")).all(ApiKind.POD).size());
    assertEquals(3, imported(tar()).all(ApiKind.POD).size());
    assertEquals(Set.of("tar", "zip"), Set.of(home.toFile().list()));
  }

  @Test
  void archiveThatIsCutOffIsRejected() throws IOException {
    saveAll();
    byte[] whole = Files.readAllBytes(tar());

    assertRejected(
        "cut off", type(Files.write(home.resolve("tar"), Arrays.copyOf(whole, whole.length / 2))));
  }

  private static final class UncompressedGzip extends GZIPOutputStream {
    UncompressedGzip(ByteArrayOutputStream out) throws IOException {
      super(out);
      def.setLevel(Deflater.NO_COMPRESSION);
    }
  }

  /** Writes a zip or gzip file without compression, and then changes a text in it. */
  private Path damaged(String name, byte[] content, String from, String to) throws IOException {
    var bytes = new ByteArrayOutputStream();
    if (name.endsWith(".zip")) {
      try (var zip = new ZipOutputStream(bytes)) {
        zip.setLevel(Deflater.NO_COMPRESSION);
        zip.putNextEntry(new ZipEntry("all.json"));
        zip.write(content);
      }
    } else {
      try (var gzip = new UncompressedGzip(bytes)) {
        gzip.write(content);
      }
    }
    String changed = bytes.toString(StandardCharsets.ISO_8859_1).replace(from, to);
    return Files.writeString(home.resolve(name), changed, StandardCharsets.ISO_8859_1);
  }

  @ParameterizedTest
  @CsvSource({
    "dump.zip, v1.34.1, v1.34.3, the checksum of all.json is wrong",
    "dump.zip, kind, 'k\"nd', the checksum of all.json is wrong",
    "dump.tgz, v1.34.1, v1.34.3, CRC32",
    "dump.json.gz, v1.34.1, v1.34.3, CRC32",
    "dump.json.gz, kind, 'k\"nd', CRC32"
  })
  void wrongChecksumIsReportedAsDamage(String name, String from, String to, String reason)
      throws IOException {
    files.put("/all.json", cluster.saved());
    byte[] content =
        name.endsWith(".tgz")
            ? FileContent.bytes(Tar.write(files))
            : cluster.saved().getBytes(StandardCharsets.UTF_8);
    Path dump = damaged(name, content, from, to);
    Path output = home.resolve("my.cluster");

    var result =
        ImportFixtures.shell(home).type("import", dump.toString(), "-o", output.toString());

    assertRejected(name + "\": it is damaged", result);
    assertTrue(result.err().contains(reason), result.err());
    assertFalse(Files.exists(output));
  }

  @Test
  void damagedGzipInADirectoryIsRejectedUnlessItIsALog() throws IOException {
    saveAll();
    Path dump = directory();
    byte[] content = "cpu: 8".getBytes(StandardCharsets.UTF_8);

    damaged("dump/web.log.gz", content, "cpu: 8", "cpu: 9");
    assertEquals(0, type(dump).exitCode());

    damaged("dump/more.yaml.gz", content, "cpu: 8", "cpu: 9");
    assertRejected("more.yaml.gz\": it is damaged", type(dump));
  }

  @Test
  void dumpOfSomeNamespacesMayLackOthers() throws IOException {
    save("/NS/KIND.json", "kube-system", "default");

    ClusterCapture capture = imported(directory());

    assertTrue(capture.knows(ApiKind.POD, "default"));
    assertFalse(capture.knows(ApiKind.POD));
  }

  @Test
  void damagedFileLeavesItsNamespaceUnknown() throws IOException {
    saveAll();
    files.put("/shop/poddisruptionbudgets.json", "{\"items\": [{\"PLANTED");

    ClusterCapture capture = imported(directory());

    assertTrue(capture.knows(ApiKind.BUDGET, "kube-system"));
    assertFalse(capture.knows(ApiKind.BUDGET, "shop"));
    assertContains("shop/poddisruptionbudgets.json", capture.notes());
  }

  @Test
  void singleObjectDoesNotStandForItsKind() throws IOException {
    saveAll();
    files.put("/shop/quota.json", cluster.add(ApiKind.QUOTA, "shop/one", "{}").toString());

    assertFalse(imported(directory()).knows(ApiKind.QUOTA, "shop"));
  }

  @Test
  void scrubbedValuesCostANote() throws IOException {
    saveAll();
    files.replaceAll((_, text) ->
        text.replaceAll("\"uid\":\"[^\"]*\"", "\"uid\":\"0\"")
            .replaceAll("\"startTime\":\"[^\"]*\"", "\"startTime\":\"null\"")
            .replace("\"kubeletVersion\"", "\"machineID\":0,\"kubeletVersion\""));

    ClusterCapture capture = imported(directory());

    assertContains(
        "Node.status.nodeInfo.machineID, Pod.status.startTime, metadata.uid", capture.notes());
    assertEquals(
        capture.all(ApiKind.REPLICA_SET).getLast().uid(),
        Owners.controller(capture.all(ApiKind.POD).getLast()).text("uid"));
  }

  @Test
  void damagedDateInARevisionCostsANote() throws IOException {
    saveAll();
    files.put(
        "/shop/revision.yaml",
        """
        apiVersion: apps/v1
        kind: ControllerRevision
        metadata: {name: agent-1, namespace: shop, uid: r1}
        revision: 1
        data: {spec: {template: {metadata: {creationTimestamp: "null"}, spec: {containers: [{name: a, image: a}]}}}}
        """);

    assertContains(
        "ControllerRevision.data.spec.template.metadata.creationTimestamp",
        imported(directory()).notes());
  }

  @Test
  void olderClusterKeepsItsBudgetsAndLacksNewKinds() throws IOException {
    cluster.add(ApiKind.BUDGET, "shop/web", "{spec: {minAvailable: 1, selector: {}}}");
    saveAll();
    files.replaceAll(
        (_, text) -> text.replace("policy/v1", "policy/v1beta1").replace("v1.34.1", "v1.20.9"));

    ClusterCapture capture = imported(directory());

    assertEquals(Tree.of("minAvailable", 1), capture.all(ApiKind.BUDGET).getFirst().tree("spec"));
    assertTrue(capture.knows(ApiKind.ADMISSION_POLICY));
  }

  @Test
  void dumpsOfTwoClustersAreRejected() throws IOException {
    files.put("/a.json", cluster.saved());
    files.put("/b.json", cluster.saved().replace("NAMESPACE-", "other-"));

    assertRejected("another cluster", type(directory()));
  }

  @Test
  void largeFileStoresRepeatedPartsOnce() {
    var collector = new ClusterCollector();
    collector.read("", cluster.saved());
    ClusterCapture capture = collector.capture(Instant.EPOCH);
    Tree data = Tree.of("$", "x".repeat(1 << 20));
    capture
        .objects()
        .put(
            ApiKind.CONFIG_MAP,
            IntStream.range(0, 65)
                .mapToObj(i -> ApiKind.CONFIG_MAP.named("shop", "m" + i).put("data", data))
                .toList());

    String text = ClusterFile.of(capture).text();

    assertTrue(text.length() < 2 << 20);
    assertEquals(capture, ClusterFile.parse(text).capture());
  }
}
