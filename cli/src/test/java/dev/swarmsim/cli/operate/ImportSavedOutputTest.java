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
import static dev.swarmsim.cli.operate.ImportFixtures.shell;
import static dev.swarmsim.cli.operate.ImportFixtures.shop;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.Store;
import dev.swarmsim.simulator.engine.imported.ImportGap;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.run.WorldStage;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ImportSavedOutputTest {
  private static final String TICKET =
      """
      Since this morning:
      [root@m1 ~]# docker node ls
      ID                            HOSTNAME   STATUS    AVAILABILITY   MANAGER STATUS   ENGINE VERSION
      6i6ilrhbhnkfxasccj8kh512u *   alpha      Ready     Active         Leader           27.3.1
      z7x4n1m2lldy42tklh2nks2og     beta       Ready     Active                          27.3.1
      csuzzle36c1u9cl4xjtl067zx     beta       Down      Active                          20.10.7
      zl4npb2xnt6qs6b3k8trocamz     leader     Ready     Drain                           27.3.1
      $ docker service ls
      ID             NAME      MODE         REPLICAS               IMAGE        PORTS
      6yyyj8bhm9sd   a_agent   global       2/2                    agent:1
      taxgkyvm4xv6   a_web     replicated   2/3 (max 1 per node)   nginx:1.27   *:80-81->80-81/tcp
      """;

  @TempDir Path home;

  @Test
  void checkOfPastedTablesJudgesNoService() throws Exception {
    String swarm = home.resolve("t.swarm").toString();
    shell(home)
        .type("import", Files.writeString(home.resolve("t.txt"), TICKET).toString(), "-o", swarm);

    assertEquals(
        "2 findings: 1 high, 1 low. Worst: quorum:swarm. Only nodes were checked: the import lacks"
            + " the settings of services.",
        shell(home).type("check", swarm).lastLine());
  }

  @Test
  void earlierImportLendsItsHashKey() throws Exception {
    String hidden = "0123456789abcdef0123456789abcdef";
    Path earlier =
        Files.writeString(
            home.resolve("old.swarm"),
            Files.readString(ImportFixtures.SHOP)
                .replaceFirst("\"hashKey\": ?\"\\w*\"", "\"hashKey\":\"" + hidden + "\""));
    String nodes = Files.writeString(home.resolve("t.txt"), TICKET).toString();
    String service =
        Files.writeString(
                home.resolve("s.json"),
                """
                {"ID": "s1", "Spec": {"Name": "s", "TaskTemplate": {"ContainerSpec": {"Image": "app", "Env": ["A=b"]}}, "Mode": {"Replicated": {"Replicas": 0}}}}
                """)
            .toString();

    assertEquals(
        hidden,
        imported(shell(home), nodes, service, "--earlier", earlier.toString()).hidden().key());
  }

  static Stream<String> tickets() {
    return Stream.of(
        TICKET,
        TICKET.replace("\n", "\r\n"),
        TICKET.replaceAll(" +", " "),
        TICKET.replaceAll("  +", "\t"),
        TICKET.replace(' ', '\u00a0'),
        TICKET.replace("\n", "\n> "));
  }

  @ParameterizedTest
  @MethodSource("tickets")
  void pastedTablesComeBackFromTheSimulation(String ticket) throws Exception {
    SwarmFile file =
        imported(
            shell(home),
            Files.writeString(home.resolve("t.txt"), ticket, StandardCharsets.UTF_16).toString());
    WorldStage stage = open(file);

    (docker(stage, "node ls") + docker(stage, "service ls"))
        .lines()
        .forEach(line -> assertContains(line.strip(), TICKET));
    assertEquals(List.of("alpha", "beta", "leader-zl4npb", "beta-csuzzl"), stage.names());
    assertContains("4 CPUs, 8 GiB", file.notes());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void inspectOutputIsUnchangedByTheSameStack(boolean withTasks) throws Exception {
    WorldStage real = open(shop());
    docker(real, "stack rm shop");
    real.runFor(MINUTE_NANOS);
    docker(real, "stack deploy -c shop-stack.yml shop");
    String tasks = docker(real, "inspect " + String.join(" ", runningLater(real)));
    var saved = new StringBuilder(withTasks ? tasks : "");
    for (String kind :
        withTasks ? List.of("node", "service") : List.of("node", "service", "network")) {
      saved.append(
          docker(real, kind + " inspect " + docker(real, kind + " ls -q").replace('\n', ' ')));
    }

    SwarmFile file = imported(shell(home).typing(saved.toString()), "-");
    WorldStage copy = open(file);
    docker(copy, "stack deploy -c shop-stack.yml shop");

    assertEquals(withTasks, running(capture(real)).equals(running(file)));
    assertFalse(running(file).isEmpty());
    assertEquals(running(file), runningLater(copy));
    assertEquals(specs(file), specs(capture(copy)));
  }

  private static List<ServiceSpec> specs(SwarmFile file) {
    return file.objects().getServicesList().stream().map(Service::getSpec).toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "$ docker service ps a_web\nID NAME IMAGE NODE\nzobyq3lxem17 a_web.1 nginx\n",
        "zobyq3lxem17  \\_ a_web.1  nginx  beta  Shutdown  Failed about a minute ago\n",
        "NETWORK ID  NAME  DRIVER  SCOPE\n94pikez17kkm  ingress  overlay  swarm\n",
        "[root@m1 ~]# sudo docker ps | grep web\n3126a86e0348  nginx  Up 3 hours\n"
      })
  void otherTablesAreSkippedWithANote(String table) {
    SwarmFile file = imported(shell(home).typing(table + TICKET + table), "-");

    assertEquals(List.of("a_agent", "a_web"), file.serviceNames());
    assertContains("left out: the table of", file.notes());
  }

  @ParameterizedTest
  @ValueSource(strings = {"info", "info --format '{{json .}}'"})
  void infoWithoutALeaderIsEnoughToRecover(String info) throws Exception {
    WorldStage real = open(shop().withDown(List.of("manager-1", "manager-2")));
    real.runFor(MINUTE_NANOS);
    String saved = docker(real, info);
    String alone = home.resolve("alone.swarm").toString();
    shell(home).typing(saved).type("import", "-", "-o", alone);

    String advice = shell(home).type("recover", alone, "--runs", "1").out();
    SwarmFile completed = imported(shell(home).typing(saved), "-", "--earlier", SHOP.toString());

    assertContains("only if docker info says locked", advice);
    assertContains("If it is, do not force a new cluster", advice);
    assertTrue(advice.matches("(?s).*grep ENCRYPTED.*--force-new-cluster.*"), advice);
    assertContains("The effect on other nodes is unknown", advice);
    assertFalse(advice.contains("Nothing is lost"), advice);
    assertContains("grep ENCRYPTED", shell(home).type("explain", alone, "quorum").out());
    assertTrue(ImportGap.mayHideAutolock(completed.capture()), "the earlier import may be old");
    assertEquals(List.of("manager-3"), completed.liveManagers());
    assertEquals(shop().objects().getNodesCount(), completed.objects().getNodesCount());
  }

  @Test
  void hostNetworkOfAServiceWithoutTasksIsRecognized() throws Exception {
    WorldStage real = open(shop());
    real.runFor(MINUTE_NANOS);
    docker(real, "service create -d --name idle --replicas 0 --network host nginx");
    String saved = docker(real, "node ls") + docker(real, "service inspect idle");

    SwarmFile file = imported(shell(home).typing(saved), "-");

    String target = specs(file).getFirst().getTask().getNetworks(0).getTarget();
    assertEquals(
        "host",
        Store.restore(file.objects())
            .get(ObjectKind.NETWORK, target)
            .map(ObjectKind.NETWORK::name)
            .orElseThrow());
    assertContains("is host, not bridge", file.notes());
  }

  @Test
  void statedDefaultsOfInspectOutputAreNoChange() throws Exception {
    String deploy =
        "stack deploy -c - s <<< 'services: {a: {image: nginx, stop_grace_period: 10s, deploy:"
            + " {update_config: {monitor: 5s}}}}'";
    WorldStage real = open(imported(shell(home).typing("1 a Ready Active Leader"), "-"));
    docker(real, deploy);
    String saved =
        docker(real, "node ls")
            + docker(real, "service inspect s_a")
            + docker(real, "network inspect s_default");
    SwarmFile file = imported(shell(home).typing(saved), "-");
    WorldStage copy = open(file);

    docker(copy, deploy);

    assertEquals(specs(file), specs(capture(copy)));
  }

  @Test
  void networkThatOnlyAnOldTaskHasIsGone() throws Exception {
    WorldStage real = open(imported(shell(home).typing("1 a Ready Active Leader"), "-"));
    docker(real, "network create -d overlay old");
    docker(real, "service create --name web --network old nginx");
    docker(real, "service update --network-rm old web");
    docker(real, "network rm old");
    String saved =
        docker(real, "node ls")
            + docker(real, "service inspect web")
            + docker(real, "inspect " + docker(real, "service ps -q web").replace('\n', ' '));

    WorldStage copy = open(imported(shell(home).typing(saved), "-"));

    assertFalse(docker(copy, "network ls").contains("old"));
  }

  @Test
  void unusableInputIsNamed() {
    Map.of(
            "hello",
            "found no swarm objects",
            "",
            "has no manager",
            "\n[{\"ID\": ",
            "input:2: the JSON that starts here is damaged",
            TICKET.replace("Down ", "\nDown"),
            "input:6: not a whole row",
            TICKET.replace("2/3", "2/99999999999"),
            "expected replicas")
        .forEach((input, message) ->
            assertRejected(message, shell(home).typing(input).type("import", "-", "-o", "-")));
    assertRejected("already a swarm file", shell(home).type("import", SHOP.toString()));
  }

  @Test
  void laterTableReplacesAnEarlierOne() {
    SwarmFile file =
        imported(shell(home).typing(TICKET + TICKET.replace("Ready     Drain", "Down Drain")), "-");

    assertFalse(file.isUp(file.node("leader-zl4npb").orElseThrow()));
    assertContains("the last is current", file.notes());
  }

  @Test
  void rowsWithEditedIdsAreNotDropped() {
    String table = "10 a Ready Active Leader\n1 b Ready Active\n1 web replicated 2/2 nginx\n";
    SwarmFile file = imported(shell(home).typing(table), "-");

    assertEquals(List.of("a", "b"), open(file).names());
    assertEquals(2, running(file).size());
    assertRejected(
        "a and b have the same ID",
        shell(home).typing(table.replace("10", "1")).type("import", "-", "-o", "-"));
  }

  @Test
  void adviceNamesTheObjectsThatTheImportLeftOut() {
    WorldStage real = open(imported(shell(home).typing(TICKET), "-"));
    docker(real, "service update -d --env-add A=b a_web");
    String file = home.resolve("a.swarm").toString();
    shell(home)
        .typing(
            TICKET
                + "1 backup replicated-job 0/1 busybox\n"
                + docker(real, "service inspect a_web"))
        .type("import", "-", "-o", file);

    String advice = shell(home).type("recover", file).out();

    assertContains("left out: job backup", advice);
    assertFalse(advice.contains("environment value"), advice);
  }

  @Test
  void failedExportIsNoted() throws Exception {
    Path empty = Files.createFile(home.resolve("services.json"));
    SwarmFile file = imported(shell(home).typing("1 a Ready Active Leader"), "-", empty.toString());

    assertContains("empty: services.json", file.notes());
    assertContains("has no services", file.notes());
  }

  @Test
  void servicesWhoseTasksWereNotSavedAreNoted() throws Exception {
    WorldStage real = open(shop());
    real.runFor(MINUTE_NANOS);
    String saved =
        docker(real, "node ls")
            + docker(real, "service inspect shop_db shop_web")
            + docker(real, "inspect " + docker(real, "service ps -q shop_db").strip());

    assertContains("the input lacks: shop_web", imported(shell(home).typing(saved), "-").notes());
  }
}
