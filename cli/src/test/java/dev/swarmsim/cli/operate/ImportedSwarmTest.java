package dev.swarmsim.cli.operate;

import static dev.swarmsim.cli.operate.ImportFixtures.MINUTE_NANOS;
import static dev.swarmsim.cli.operate.ImportFixtures.SHOP;
import static dev.swarmsim.cli.operate.ImportFixtures.assertContains;
import static dev.swarmsim.cli.operate.ImportFixtures.capture;
import static dev.swarmsim.cli.operate.ImportFixtures.docker;
import static dev.swarmsim.cli.operate.ImportFixtures.open;
import static dev.swarmsim.cli.operate.ImportFixtures.running;
import static dev.swarmsim.cli.operate.ImportFixtures.runningLater;
import static dev.swarmsim.cli.operate.ImportFixtures.scenario;
import static dev.swarmsim.cli.operate.ImportFixtures.shell;
import static dev.swarmsim.cli.operate.ImportFixtures.shop;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.engine.imported.JsonTree;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands and worlds on a swarm file. */
class ImportedSwarmTest {
  @TempDir Path home;

  private String type(int exitCode, Object... words) {
    TestTerminal.CommandResult output =
        shell(home).type(Stream.of(words).map(Object::toString).toArray(String[]::new));
    assertEquals(exitCode, output.exitCode(), output.out() + output.err());
    return output.out() + output.err();
  }

  @Test
  void commandsTakeTheFileItself() {
    assertContains("9 workers", type(0, "run", SHOP));
    assertContains("imported as running on worker-7", type(0, "explain", SHOP, "shop_db"));
    assertContains("task-failed", type(0, "fuzz", SHOP, "--seeds", "8..12"));
    assertContains(" ! ", type(0, "run", SHOP + "+faults", "--seed", "3"));
    type(0, "report", SHOP, "-o", home.resolve("run.html"));
  }

  @Test
  @Tag("slow")
  void recordedRunDoesNotNeedTheSwarmFile() throws Exception {
    Path swarm = Files.copy(SHOP, home.resolve("shop.swarm"));
    Path steps =
        Files.writeString(
            home.resolve("a.yaml"),
            """
            scenario: 1
            name: a
            cluster: {from: shop.swarm, spare: 1}
            steps: [{at: 5s, crash: worker-1}, {at: 6s, crash: worker-7}]
            expect: {always: [{from: 1s, to: 30s, that: "running(shop_db) == 1"}]}
            """);
    Path run = home.resolve("run");
    type(1, "run", steps, "--record", run);
    Files.delete(swarm);

    assertContains("identical", type(0, "replay", run));
    String shrunk = type(1, "shrink", run);
    assertContains("crash: worker-7", shrunk);
    assertFalse(shrunk.contains("crash: worker-1"));
    assertContains("no such file", type(3, "run", steps));
  }

  @Test
  void sessionDoesNotNeedTheSwarmFile() throws Exception {
    Path swarm = Files.copy(SHOP, home.resolve("shop.swarm"));
    Path session = home.resolve("session");
    shell(home)
        .interruptedWhen(() -> true)
        .type(
            "serve",
            swarm.toString(),
            "--port",
            "0",
            "--control-port",
            "0",
            "--record",
            session.toString());
    Files.delete(swarm);

    type(0, "replay", session);
    assertContains("worker-7", type(0, "explain", session, "shop_db"));
  }

  @Test
  void damagedAndNewerFilesAreRejected() throws Exception {
    String text = shop().text();
    Path file = home.resolve("a.swarm");

    assertContains("damaged", type(3, "run", Files.writeString(file, text.substring(0, 9_000))));
    assertContains(
        "newer swarmsim",
        type(3, "run", Files.writeString(file, text.replace("swarm 1", "swarm 2"))));
    assertContains(
        "SpecIndex",
        type(3, "run", Files.writeString(file, text.replace("SpecIndex\":0", "SpecIndex\":77"))));
    assertEquals(shop(), SwarmFile.parse(text.replace("\n", "\r\n")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--image gone",
        "--args 'sh -c \"exit 3\"'",
        "--health-cmd false --health-interval 1s"
      })
  void pausedUpdateKeepsFailingUntilItIsRolledBack(String change) throws Exception {
    WorldStage real =
        open(scenario("cluster: {managers: 1, workers: 2}\nimages: {gone: {missing: true}}"));
    docker(real, "service create --name web --replicas 4 nginx");
    docker(real, "service update -d " + change + " web");
    real.runFor(MINUTE_NANOS);
    WorldStage copy = open(SwarmFile.of(new HiddenValues("key").hide(capture(real).capture())));
    copy.runFor(5 * MINUTE_NANOS);

    assertEquals("paused\n", docker(copy, "service inspect -f {{.UpdateStatus.State}} web"));
    assertTrue(
        Pattern.compile("(Failed|Rejected) \\d+ seconds ago")
            .matcher(docker(copy, "service ps web"))
            .find());
    docker(copy, "service rollback -d web");
    assertEquals(4, runningLater(copy).size());
    assertEquals(3, runningLater(copy).stream().filter(running(capture(real))::contains).count());
  }

  @ParameterizedTest
  @ValueSource(strings = {"--image redis", "--publish-add 80:80"})
  void runningUpdateContinues(String change) throws Exception {
    WorldStage real = open(scenario("cluster: {managers: 3}"));
    docker(real, "service create --name web --replicas 4 --update-delay 10s nginx");
    List<String> old = runningLater(real);
    docker(real, "service update -d " + change + " web");
    real.runFor(MINUTE_NANOS / 8);

    List<String> updated = runningLater(open(capture(real)));

    assertTrue(Collections.disjoint(old, updated));
    assertEquals(1, updated.stream().filter(running(capture(real))::contains).count());
  }

  @Test
  void slowStartsAndStopsAreMeasured() throws Exception {
    WorldStage real = open(scenario("cluster: {managers: 1}\nservices: {web: {start: 20s}}"));
    docker(real, "service create --name web busybox sleep 100000");
    docker(real, "service update --force web");
    WorldStage copy = open(SwarmFile.of(new HiddenValues("key").hide(capture(real).capture())));
    long offsetNanos = real.nowNanos() - copy.nowNanos();

    List.of(real, copy).forEach(stage -> docker(stage, "service update --force web"));

    assertTrue(
        Math.abs(real.nowNanos() - copy.nowNanos() - offsetNanos) < TimeUnit.SECONDS.toNanos(2));
  }

  @Test
  void waitForANodeIsNoStartTime() throws Exception {
    WorldStage real = open(scenario("cluster: {managers: 1}"));
    docker(real, "node update --availability drain m1");
    docker(real, "service create -d --name web nginx");
    real.runFor(MINUTE_NANOS);
    docker(real, "node update --availability active m1");

    assertEquals(1, runningLater(real).size());
    assertFalse(capture(real).notes().toString().contains("time to start"));
  }

  @Test
  void fullSubnetStaysFull() throws Exception {
    WorldStage real = open(scenario("cluster: {managers: 1}"));
    docker(real, "network create -d overlay --subnet 10.9.0.0/29 tiny");
    docker(real, "service create --name web --network tiny nginx");
    docker(real, "service scale -d web=9");

    assertEquals(runningLater(real), runningLater(open(capture(real))));
  }

  @Test
  void machinesThatWereDownCanReturn() throws Exception {
    List<String> down = List.of("manager-2", "manager-3", "worker-7");
    WorldStage stage = open(shop().withDown(down));
    stage.runFor(MINUTE_NANOS);
    assertContains("does not have a leader", stage.docker("manager-1", "node ls", MINUTE_NANOS));

    stage.restart(down);
    stage.runFor(MINUTE_NANOS);

    assertEquals(28, runningLater(stage).size());
  }

  @Test
  @Tag("slow")
  void recoverTriesBothWaysAndNamesTheLosses() {
    Path run = home.resolve("run.yaml");
    var json =
        new JsonTree(
            Json.parse(
                type(
                    7,
                    "recover",
                    SHOP,
                    "--down",
                    "manager-1,manager-2,worker-7",
                    "--format",
                    "json",
                    "--save-run",
                    run)));

    assertEquals(
        List.of(true, true), json.items("ways").stream().map(way -> way.flag("works")).toList());
    JsonTree forced = json.items("ways").getLast();
    assertContains("shop_db can run on worker-7 alone", forced.at("losses"));
    assertEquals(3, forced.items("managersAfter").size());
    assertContains("--force-new-cluster", type(0, "run", run));
  }

  @Test
  void recoverUnlocksAndNeverForcesASwarmWithAutolock() throws Exception {
    WorldStage real = open(scenario("cluster: {managers: 5}"));
    docker(real, "swarm update --autolock");
    Path file = Files.writeString(home.resolve("a.swarm"), capture(real).text());

    String text = type(7, "recover", file, "--down", "m1,m2,m3,m4");

    List.of("docker swarm unlock", "3 of 5 managers up", "Do not force", "decrypt")
        .forEach(part -> assertContains(part, text));
    assertFalse(text.contains("--force-new-cluster") || text.contains("SWMKEY"), text);
  }

  @Test
  void recoverStartsTheManagerThatStillHasItsData() throws Exception {
    Path file =
        Files.writeString(
            home.resolve("a.yaml"),
            """
            scenario: 1
            name: one-is-wiped
            cluster: {managers: 3}
            steps: [{at: 30s, replace: m3}, {at: 2m, crash: m2}, {at: 200s, on: m1, docker: info}]
            """);

    assertContains("Start m2. Only if", type(7, "recover", file, "--runs", "1"));
  }

  @Test
  void recoverUnlocksAManagerThatIsUpButLocked() throws Exception {
    Path file =
        Files.writeString(
            home.resolve("a.yaml"),
            """
            scenario: 1
            name: one-is-locked
            cluster: {managers: 5}
            steps:
              - {at: 10s, on: m1, docker: swarm update --autolock}
              - {at: 30s, crash: [m1, m2, m4, m5]}
              - {at: 40s, restart: m5}
            """);

    assertContains("on m5: needs the unlock key", type(7, "recover", file, "--runs", "1"));
  }

  @Test
  void recoverRejoinsOtherSurvivors() throws Exception {
    WorldStage real = open(scenario("cluster: {managers: {count: 5, zones: [a, b]}, workers: 1}"));
    Path file =
        Files.writeString(
            home.resolve("a.swarm"), capture(real).withDown(List.of("m1", "m2", "m3")).text());

    String text = type(7, "recover", file, "--from", "m5");

    List.of("--label-add zone=b m4", "3 of 3 managers up", "3 of 5 managers up")
        .forEach(part -> assertContains(part, text));
    assertFalse(text.contains("SWMTKN") || text.contains("do not force"), text);
    assertTrue(text.matches("(?s).*grep ENCRYPTED.*--force-new-cluster.*"), "it may be on by now");
    assertContains("surviving manager: m4, m5", type(2, "recover", file, "--from", "m1"));
  }

  @Test
  @Tag("slow")
  void recoverHandlesNoAndAllManagersLost() {
    assertContains("has a quorum", type(0, "recover", SHOP, "--down", "manager-1"));
    String text = type(7, "recover", SHOP, "--down", "manager-1,manager-2,manager-3");
    assertContains("restore a backup", text);
    assertFalse(text.contains("does not work"), text);
  }

  @Test
  void onlyTheSimulatedDigestCountsAsUnchanged() throws Exception {
    WorldStage stage = open(shop());

    docker(
        stage,
        "service update -d shop_cache --image redis:7@" + ImageName.of("redis:7").manifestDigest());
    assertEquals(running(shop()), runningLater(stage));
    docker(stage, "service update -d shop_cache --image redis:7@sha256:" + "1".repeat(64));
    assertFalse(running(shop()).equals(runningLater(stage)));
  }

  @Test
  void managersDroppedByAForcedNewClusterHaveNoVote() throws Exception {
    ScenarioSpec forced =
        scenario(
            """
            cluster: {managers: 3, workers: 2}
            steps:
              - {at: 5s, crash: [m2, m3]}
              - {at: 30s, on: m1, docker: swarm init --force-new-cluster}
              - {at: 150s, on: m1, docker: node promote w1 w2}
            """);
    assertEquals(1, Rehearsal.open(forced).state().spareManagers());

    WorldStage real = open(scenario("cluster: {managers: 3}"));
    real.crash(List.of("m2", "m3"));
    docker(real, "swarm init --force-new-cluster");
    real.runFor(MINUTE_NANOS);
    WorldStage copy = open(capture(real));
    copy.restart(List.of("m2"));
    copy.runFor(MINUTE_NANOS);

    assertEquals(List.of("m1"), capture(copy).liveManagers());
    assertContains("m2 is a worker", capture(real).notes());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PASS: hunter2",
        "PASS:hunter2==",
        "URL:db://a:hunter2@b?ssl=1",
        "Db:Pass=hunter2"
      })
  @Tag("slow")
  void mistypedVariableStaysPrivate(String entry) throws Exception {
    Path stack =
        Files.writeString(
            home.resolve("s.yml"),
            "services: {web: {image: nginx, environment: ['" + entry + "']}}");
    WorldStage real =
        open(
            scenario(
                "cluster: {managers: 1}\nfiles: {s.yml: \"" + Files.readString(stack) + "\"}"));
    docker(real, "stack deploy -c s.yml shop");
    real.runFor(MINUTE_NANOS);
    String text = SwarmFile.of(new HiddenValues("key").hide(capture(real).capture())).text();
    Path file = Files.writeString(home.resolve("a.swarm"), text);

    assertFalse(text.contains("hunter2"));
    type(0, "plan", "-c", stack, "shop", "--on", file);
    assertFalse(
        type(
                7,
                "plan",
                "--on",
                file,
                "--",
                "service",
                "update",
                "--env-add",
                "X" + entry,
                "shop_web")
            .contains("hunter2"));
  }

  @Test
  void failureSignatureMasksImportedHostNames() throws Exception {
    var check =
        new CheckResult(
            "c",
            CheckResult.Outcome.BROKEN,
            Optional.empty(),
            "stuck on manager-1 and worker-7.",
            0);
    var result = new RunResult("a", 1, false, "", 0, 0, List.of(check), List.of(), new TreeMap<>());

    assertEquals(
        "c: stuck on NODE.", result.failure(ClusterLayout.of(shop())).orElseThrow().signature());
  }
}
