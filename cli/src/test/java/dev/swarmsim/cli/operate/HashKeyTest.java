package dev.swarmsim.cli.operate;

import static dev.swarmsim.cli.operate.ImportFixtures.assertContains;
import static dev.swarmsim.cli.operate.ImportFixtures.capture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.simulator.engine.imported.HashKeys;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ImportedCluster;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests imports on the machine that has their key, and on one that lacks it. */
class HashKeyTest {
  private static final String CONFIG_MAP =
      """
      {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a", "namespace": "default"%s},
       "data": {"mode": "%s"}}
      """;

  @TempDir private Path home;

  private String write(String name, String text) throws IOException {
    return Files.writeString(home.resolve(name), text).toString();
  }

  private TestTerminal.CommandResult type(String... arguments) {
    return ImportFixtures.shell(home).type(arguments);
  }

  private String importTo(String name, String... options) {
    String file = home.resolve(name).toString();
    var result =
        type(
            Stream.concat(Stream.of("import", "-o", file), Stream.of(options))
                .toArray(String[]::new));
    assertEquals(0, result.exitCode(), result.err());
    return file;
  }

  private String importSwarm(String name, String password, String... options) throws Exception {
    write("site.conf", "listen 80;");
    write(
        "stack.yml",
        """
        services: {app: {image: nginx, environment: {PASSWORD: %s}, configs: [site]}}
        configs: {site: {file: site.conf}}
        """
            .formatted(password));
    ScenarioSpec scenario =
        ImportFixtures.scenario("cluster: {managers: 1}")
            .but()
            .files(new ScenarioFiles(new TreeMap<>(), Optional.of(home)))
            .build();
    WorldStage stage = ImportFixtures.open(scenario);
    ImportFixtures.docker(stage, "stack deploy -c stack.yml s");
    stage.runFor(ImportFixtures.MINUTE_NANOS);
    try (var engine = new CannedEngine(capture(stage).objects())) {
      return importTo(
          name,
          Stream.concat(Stream.of("-H", engine.host()), Stream.of(options)).toArray(String[]::new));
    }
  }

  private TestTerminal.CommandResult plan(String swarm) {
    return type("plan", "-c", home.resolve("stack.yml").toString(), "s", "--on", swarm);
  }

  private static void loseKey(String id) throws IOException {
    Files.delete(HashKeys.directory().resolve(id));
  }

  private static SwarmFile swarm(String file) throws IOException {
    return SwarmFile.parse(Files.readString(Path.of(file)));
  }

  @Test
  void keyIsStoredForItsOwnerAndNotInTheFile() throws Exception {
    SwarmFile file = swarm(importSwarm("a.swarm", "first"));

    Path stored = HashKeys.directory().resolve(file.keyId());
    assertFalse(file.text().contains(Files.readString(stored).strip()));
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(stored)));
  }

  @Test
  void planOfASwarmWithoutItsKeySaysWhatItAssumes() throws Exception {
    String file = importSwarm("a.swarm", "first");
    assertEquals(ExitCode.SUCCESS, plan(file).exitCode());

    loseKey(swarm(file).keyId());

    String report = plan(file).out();
    assertContains("without the hash key they cannot be compared", report);
    assertContains("SWARMSIM_KEYS", report);
    assertContains("the data of config s_site is unchanged", report);
  }

  @Test
  void importSaysThatTheKeyOfTheEarlierOneIsMissing() throws Exception {
    String first = importSwarm("a.swarm", "first");
    loseKey(swarm(first).keyId());

    WorldStage stage = ImportFixtures.open(ImportFixtures.scenario("cluster: {managers: 1}"));
    stage.runFor(ImportFixtures.MINUTE_NANOS);
    try (var engine = new CannedEngine(capture(stage).objects())) {
      String second = home.resolve("b.swarm").toString();
      var result = type("import", "-H", engine.host(), "--earlier", first, "-o", second);

      assertContains("this import gets a new one", result.err());
    }
  }

  @Test
  void damagedKeyCountsAsMissing() throws Exception {
    String file = importSwarm("a.swarm", "first");

    Files.writeString(HashKeys.directory().resolve(swarm(file).keyId()), "another");

    assertFalse(swarm(file).hidden().canCompare());
  }

  @Test
  void diffOfImportsWithOneKeyDoesNotNeedIt() throws Exception {
    String first = importSwarm("a.swarm", "first");
    String second = importSwarm("b.swarm", "other", "--earlier", first);

    loseKey(swarm(first).keyId());

    assertEquals(ExitCode.CHANGES, type("diff", first, second).exitCode());
    assertEquals(ExitCode.SUCCESS, type("diff", first, first).exitCode());
  }

  @Test
  void servedCopyIsImportedWithTheKeyThatItDoesNotShow() throws Exception {
    SwarmFile file = swarm(importSwarm("a.swarm", "first"));
    WorldStage copy = ImportFixtures.open(file);

    assertEquals(file.hidden(), capture(copy).hidden());
    assertFalse(
        ImportFixtures.docker(copy, "info -f '{{json .Swarm}}'").contains(file.hidden().key()));
  }

  @Test
  void planOfAClusterWithoutItsKeyIsUndecided() throws IOException {
    String stored = CONFIG_MAP.formatted(", \"uid\": \"3\", \"resourceVersion\": \"1\"", "fast");
    String saved =
        """
        {"apiVersion": "v1", "kind": "List", "items": [
          {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "a", "uid": "1", "resourceVersion": "1"},
           "status": {"conditions": [{"type": "Ready", "status": "True"}]}},
          {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "a", "namespace": "default", "uid": "2", "resourceVersion": "1"},
           "spec": {"nodeName": "a", "containers": [{"name": "a", "image": "nginx"}]}},
          %s]}
        """
            .formatted(stored);
    String file = importTo("a.cluster", write("saved.json", saved));
    String manifest = write("map.json", CONFIG_MAP.formatted("", "fast"));
    ClusterFile cluster = ClusterFile.parse(Files.readString(Path.of(file)));
    assertFalse(cluster.text().contains(cluster.capture().hidden().key()));
    assertContains("No changes on the copy", type("plan", "-f", manifest, "--on", file).out());

    loseKey(cluster.keyId());

    var withoutKey = type("plan", "-f", manifest, "--on", file);
    assertEquals(ExitCode.UNDECIDED, withoutKey.exitCode());
    assertContains("hidden values, which the file has no key to compare", withoutKey.out());
  }

  @ParameterizedTest
  @ValueSource(strings = {"shop.swarm", "shop.cluster"})
  void sharedScenarioLacksTheKeyOfAnEarlierRelease(String name) throws IOException {
    String text = Files.readString(ImportFixtures.SHOP.resolveSibling(name));
    String key = text.replaceFirst("(?s).*?\"hashKey\": \"(\\w{32})\".*", "$1");
    ImportedCluster file = ScenarioRunner.reader().swarmFiles().parse(text);

    assertEquals(32, key.length());
    assertFalse(file.withoutValues("random").text().contains(key));
  }
}
