package dev.swarmsim.cli.operate;

import static dev.swarmsim.cli.operate.ImportFixtures.MINUTE_NANOS;
import static dev.swarmsim.cli.operate.ImportFixtures.SHOP;
import static dev.swarmsim.cli.operate.ImportFixtures.assertContains;
import static dev.swarmsim.cli.operate.ImportFixtures.assertRejected;
import static dev.swarmsim.cli.operate.ImportFixtures.capture;
import static dev.swarmsim.cli.operate.ImportFixtures.docker;
import static dev.swarmsim.cli.operate.ImportFixtures.imported;
import static dev.swarmsim.cli.operate.ImportFixtures.open;
import static dev.swarmsim.cli.operate.ImportFixtures.running;
import static dev.swarmsim.cli.operate.ImportFixtures.runningLater;
import static dev.swarmsim.cli.operate.ImportFixtures.scenario;
import static dev.swarmsim.cli.operate.ImportFixtures.shell;
import static dev.swarmsim.cli.operate.ImportFixtures.shop;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.scheduler.Ids;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.StoreSnapshot;
import dev.swarmsim.scheduler.store.Store;
import dev.swarmsim.server.ListenOptions;
import dev.swarmsim.simulator.base.time.RandomStreams;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.FileLimit;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImportCommandTest {
  private static final String PRIVATE_STACK =
      """
      services:
        app:
          image: nginx
          entrypoint: [run, hunter2]
          command: [--password, hunter2]
          environment: {PASSWORD: hunter2}
          labels: {auth: hunter2}
          healthcheck: {test: probe hunter2, interval: 1s}
          logging: {driver: json-file, options: {tag: hunter2}}
          volumes: ["vol:/v"]
          secrets: [k]
          configs: [k]
          deploy: {labels: {auth: hunter2}}
      networks: {default: {labels: {a: hunter2}, driver_opts: {a: hunter2}}}
      volumes:
        vol: {driver_opts: {type: tmpfs, device: tmpfs, o: password=hunter2}, labels: {a: hunter2}}
      secrets: {k: {file: data, labels: {a: hunter2}}}
      configs: {k: {file: data, labels: {a: hunter2}}}
      """;

  @TempDir Path home;

  private TestTerminal.CommandResult importFrom(String host) {
    return shell(home).type("import", "-H", host, "-o", home.resolve("my.swarm").toString());
  }

  private static ScenarioSpec withPrivateStack() throws ScenarioException {
    var files =
        new TreeMap<>(
            Map.of(
                "a.yml",
                PRIVATE_STACK,
                "b.yml",
                PRIVATE_STACK.replace("configs: {k: {file: data", "configs: {k: {file: a.yml"),
                "data",
                "hunter2"));
    return scenario("cluster: {managers: 1}")
        .but()
        .files(new ScenarioFiles(files, Optional.empty()))
        .build();
  }

  private SwarmFile importPrivateStack(String option) throws Exception {
    WorldStage stage = open(withPrivateStack());
    docker(stage, "swarm update --autolock");
    docker(stage, "stack deploy -c a.yml s");
    docker(stage, "service update -d --force s_app");
    stage.runFor(MINUTE_NANOS);
    StoreSnapshot.Builder objects =
        ((Store) ImportFixtures.world(stage).objects("m1").orElseThrow())
            .save().toBuilder().clearNodes().addAllNodes(capture(stage).objects().getNodesList());
    objects.getSecretsBuilder(0).getSpecBuilder().clearData();
    objects
        .getTasksBuilder(0)
        .getStatusBuilder()
        .setErr("failed to mount local volume: password=hunter2");
    try (var engine = new CannedEngine(objects.build())) {
      return imported(shell(home), "-H", engine.host(), option);
    }
  }

  @Test
  void onlyGetIsSentAndTokensAreNotRequested() throws Exception {
    try (var engine = new CannedEngine(shop().objects())) {
      assertContains(
          "read 3 managers, 9 workers, 6 services, 28 running tasks",
          importFrom(engine.host()).out());
      assertEquals(
          Map.of("GET", 9L),
          engine.requests.stream()
              .collect(
                  Collectors.groupingBy(line -> line.split(" ", 2)[0], Collectors.counting())));
      assertFalse(engine.requests.toString().contains("/swarm"));
    }
  }

  @Test
  void nothingPrivateIsWrittenByDefault() throws Exception {
    String text = importPrivateStack("--timeout=1m").text();
    String full = importPrivateStack("--with-values").text();

    for (String value : List.of("hunter2", "aHVudGVyMg")) {
      assertFalse(text.contains(value), text);
      assertContains(value, full);
    }
    assertFalse(full.contains("SWMTKN") || full.contains("SWMKEY"));
    assertContains(
        "left out: 1 environment value, 3 commands, 5 label values, 5 driver options, 1 config"
            + " file",
        text);
  }

  @Test
  void hiddenValueRestartsTasksOnlyIfItChanges() throws Exception {
    SwarmFile file = importPrivateStack("--timeout=1m");
    WorldStage stage = open(file, withPrivateStack());

    docker(stage, "stack deploy -c a.yml s");
    assertEquals(running(file), runningLater(stage));
    assertContains(
        "only updates to Labels", stage.docker("m1", "stack deploy -c b.yml s", MINUTE_NANOS));
    docker(stage, "service update -d --env-add PASSWORD=hunter3 s_app");
    assertNotEquals(running(file), runningLater(stage));
  }

  @Test
  void withoutTheKeyNoGuessIsConfirmed() throws Exception {
    SwarmFile file = importPrivateStack("--forget-key");
    WorldStage stage = open(file, withPrivateStack());

    assertEquals(running(file), runningLater(stage));
    docker(stage, "stack deploy -c a.yml s");
    assertNotEquals(running(file), runningLater(stage));
  }

  @Test
  void workerAndStandaloneEngineAreRejected() throws Exception {
    try (var served =
        new ServedForImport(
            scenario("cluster: {managers: 1, workers: 1, spare: 1}"), ListenOptions.free())) {
      assertRejected(
          "w1 is a worker, and only managers know the swarm; its managers are 192.168.99.1",
          importFrom(served.host("w1")));
      assertRejected("n1 is not part of a swarm", importFrom(served.host("n1")));
    }
  }

  @Test
  void deniedReadsAreNamed() throws Exception {
    try (var engine = new CannedEngine(shop().objects())) {
      engine.respond("/secrets", 403, "<html>Forbidden</html>");
      assertEquals(1, imported(shell(home), "-H", engine.host()).objects().getSecretsCount());
      engine.respond("/tasks", 403, "{\"message\": \"denied by plugin\"}");
      assertRejected(
          "GET /tasks returned 403 (denied by plugin); import needs the right",
          importFrom(engine.host()));
      engine.swarm(Map.of("LocalNodeState", "locked"));
      assertRejected("docker swarm unlock", importFrom(engine.host()));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "SSH-2.0\r\n",
        "HTTP/1.1 200 OK\r\nContent-Length: 99\r\n\r\n[]",
        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\n[]\r\n",
        "HTTP/1.0 200 OK\r\n\r\n[{\"ID\":",
        "HTTP/1.0 200 OK\r\n\r\n{}"
      })
  void brokenResponseKeepsTheOldFile(String response) throws Exception {
    Path old = Files.copy(SHOP, home.resolve("my.swarm"));
    try (var engine = new CannedEngine(shop().objects())) {
      engine.raw("/tasks", response);
      assertRejected("/tasks", importFrom(engine.host()));
    }
    assertEquals(-1, Files.mismatch(SHOP, old));
  }

  @Test
  void silentEngineTimesOut() throws Exception {
    try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertRejected(
          "within 1ms",
          shell(home)
              .type("import", "-H", "127.0.0.1:" + silent.getLocalPort(), "--timeout", "1ms"));
    }
  }

  @Test
  void fieldsOfNewerEnginesAreNamedAndDropped() throws Exception {
    try (var engine = new CannedEngine(shop().objects())) {
      for (String path : List.of("/services", "/tasks")) {
        engine.replace(path, "\"Image\":", "\"Future\":{\"A\":1},\"Unset\":null,\"Image\":");
        engine.replace(path, "\"Type\":\"volume\"", "\"Type\":\"image\"");
      }
      SwarmFile file = imported(shell(home), "-H", engine.host());

      assertContains("does not model: Future, mounts of type image", file.notes());
      assertEquals(running(shop()), runningLater(open(file)));
    }
  }

  @Test
  void managerWithoutALeaderIsImportedAsFarAsPossible() throws Exception {
    try (var served = new ServedForImport(shop().spec("shop"), ListenOptions.free())) {
      assertEquals(0, importFrom(served.host("manager-3")).exitCode());
      served.with(stage -> {
        stage.crash(List.of("manager-1", "manager-2"));
        stage.runFor(3 * MINUTE_NANOS);
        return null;
      });

      SwarmFile alone = imported(shell(home), "-H", served.host("manager-3"));
      String completed = importFrom(served.host("manager-3")).out();

      assertEquals(List.of("manager-3"), alone.liveManagers());
      assertContains("its own 1 task, the newest from 2 hours ago", alone.notes());
      assertEquals(
          7,
          shell(home)
              .type("recover", Files.writeString(home.resolve("a.swarm"), alone.text()).toString())
              .exitCode());
      assertContains(
          "9 workers, 6 services, 26 running tasks; down: manager-1, manager-2; no quorum",
          completed);
      assertContains("the earlier import, 3 minutes ago", completed);
    }
  }

  @Test
  @Tag("slow")
  void thousandNodesAndTenThousandTasksFitEasily() throws Exception {
    StoreSnapshot shop = shop().objects();
    StoreSnapshot.Builder all = shop.toBuilder();
    RandomGenerator random = new RandomStreams(1).stream("ids");
    Node worker = shop().node("worker-1").orElseThrow();
    while (all.getNodesCount() < 1_000) {
      all.addNodes(
          worker.toBuilder()
              .setId(Ids.next(random))
              .setDescription(
                  worker.getDescription().toBuilder().setHostname("host-" + all.getNodesCount())));
    }
    for (int i = all.getTasksCount(); i < 10_000; i++) {
      all.addTasks(
          shop.getTasks(i % shop.getTasksCount()).toBuilder()
              .setId(Ids.next(random))
              .setSlot(i)
              .clearNetworks()
              .setNodeId(all.getNodes(i % 1_000).getId()));
    }
    try (var engine = new CannedEngine(all.build())) {
      SwarmFile file = imported(shell(home), "-H", engine.host());
      String lock = ScenarioWriter.write(file.spec("large"));

      assertEquals(10_000, file.objects().getTasksCount());
      assertTrue(file.text().length() < FileLimit.SWARM.maxBytes() / 8);
      assertTrue(lock.length() < FileLimit.SCENARIO.maxBytes() / 8);
      assertEquals(Optional.of(file), SwarmFile.of(ScenarioRunner.reader().read("lock", lock)));
    }
  }

  @Test
  void servedCopyCanBeImportedInTurn() throws Exception {
    try (var served = new ServedForImport(shop().spec("shop"), ListenOptions.free())) {
      served.with(stage -> docker(stage, "service create -d --replicas 0 -e A=hunter2 nginx"));
      SwarmFile file = imported(shell(home), "-H", served.host("manager-1"));
      WorldStage stage = open(file);
      docker(stage, "stack deploy -c shop-stack.yml shop");

      assertEquals(running(shop()), runningLater(stage));
      assertFalse(file.text().contains("hunter2"));
      assertFalse(
          imported(shell(home), "-H", served.host("manager-1"), "--forget-key")
              .text()
              .contains(shop().hidden().key()));
    }
  }
}
