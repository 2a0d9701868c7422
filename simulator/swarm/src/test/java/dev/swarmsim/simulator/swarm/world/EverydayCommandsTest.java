package dev.swarmsim.simulator.swarm.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.WorldStage;
import org.junit.jupiter.api.Test;

/** Docker commands as people type them one after the other. */
class EverydayCommandsTest {
  @Test
  void templateWithAnUnknownTaskFieldIsRejected() {
    Swarm swarm = Swarm.of("managers: 1");
    String wrong = "service create -e 'A={{.Task.Nosuch}}' nginx";

    String output = swarm.stage().docker("m1", wrong, 60_000_000_000L).stderr();

    assertTrue(
        output.contains(
            "rpc error: code = InvalidArgument desc = expanding env failed: expanding env"
                + " \"A={{.Task.Nosuch}}\": template: expansion:1:"),
        output);
    assertTrue(output.contains("can't evaluate field Nosuch"), output);
  }

  @Test
  void allNodesAreReadyAtStartSoAGlobalJobRunsOnAll() {
    var swarm = Swarm.of("managers: 1, workers: 2");

    swarm.docker("m1", "service create -d --name job --mode global-job busybox true");
    swarm.pass(10);

    assertEquals(
        "0/0 (3/3 completed)\n", swarm.docker("m1", "service ls --format '{{.Replicas}}'"));
  }

  @Test
  void consecutiveUpdatesAllSucceed() {
    var swarm = Swarm.of("managers: 1");
    swarm.docker("m1", "service create -d --name web --publish 80:80 nginx");

    for (String variable : new String[] {"A=1", "B=2", "C=3"}) {
      swarm.docker("m1", "service update -d --env-add " + variable + " web");
    }

    assertEquals(
        "A=1 B=2 C=3\n",
        swarm.docker(
            "m1", "service inspect web -f '{{join .Spec.TaskTemplate.ContainerSpec.Env \" \"}}'"));
  }

  @Test
  void unknownFilterValueIsRejectedAndCaseIsIgnored() {
    var swarm = Swarm.of("managers: 1, workers: 1");

    swarm.rejects("m1", "node ls --filter role=boss", "Invalid role filter: 'boss'");
    swarm.rejects("m1", "node ls --filter membership=x", "Invalid membership filter: 'x'");
    swarm.rejects("m1", "network ls --filter type=x", "invalid filter: 'type'='x'");
    swarm.rejects("m1", "ps --filter status=x", "Invalid filter 'status=x'");
    assertEquals(
        "w1\n", swarm.docker("m1", "node ls --filter role=Worker --format '{{.Hostname}}'"));
  }

  @Test
  void templateWithAMissingFieldIsRejected() {
    var swarm = Swarm.of("managers: 1");

    swarm.rejects(
        "m1",
        "service create --detach --hostname {{.Nosuch}} nginx",
        "code = InvalidArgument desc = expanding hostname failed: template: expansion:1:2:"
            + " executing \"expansion\" at <.Nosuch>: can't evaluate field Nosuch in type"
            + " *template.Context");
    swarm.rejects(
        "m1",
        "service create --detach --env A={{.Task.Node}} nginx",
        "can't evaluate field Node in type struct { ID string; Name string; Slot string }");
  }

  @Test
  void containersAreFilteredByStatus() {
    var swarm = Swarm.of("managers: 1");
    swarm.docker("m1", "run -d --name ended busybox sh -c 'exit 3'");
    swarm.docker("m1", "run -d --name stands --network bridge nginx:latest");
    swarm.pass(2);

    assertEquals("ended\n", swarm.docker("m1", "ps -a --filter exited=3 --format '{{.Names}}'"));
    assertEquals(
        "stands\n", swarm.docker("m1", "ps --filter ancestor=nginx --format '{{.Names}}'"));
    assertEquals("stands\n", swarm.docker("m1", "ps -l --format '{{.Names}}'"));
    assertEquals("stands\nended\n", swarm.docker("m1", "ps -n 2 --format '{{.Names}}'"));
    assertEquals("", swarm.docker("m1", "ps -q --filter health=healthy"));
  }

  @Test
  void trapHandlesAStopAfterTheCurrentCommandEnds() {
    var swarm = Swarm.of("managers: 1");
    String loop = "TERM; while true; do sleep 4; done'";
    swarm.docker("m1", "run -d --name polite busybox sh -c 'trap \"echo bye; exit 7\" " + loop);
    swarm.docker("m1", "run -d --name deaf busybox sh -c 'trap \"\" " + loop);

    double before = swarm.seconds();
    swarm.docker("m1", "stop polite");
    double asked = swarm.seconds() - before;
    swarm.docker("m1", "stop -t 3 deaf");

    assertTrue(asked > 0.5 && asked < 4.1, "stopped after " + asked + " s");
    assertEquals("bye\n", swarm.docker("m1", "logs polite"));
    assertEquals(
        "137 7\n",
        swarm.docker("m1", "inspect deaf -f '{{.State.ExitCode}}'").strip()
            + " "
            + swarm.docker("m1", "inspect polite -f '{{.State.ExitCode}}'"));
  }

  @Test
  void helpFlagAppliesToDockerButNotToTheContainerCommand() {
    var swarm = Swarm.of("managers: 1");

    assertTrue(swarm.docker("m1", "--help").contains("\n  service ls "));
    assertTrue(swarm.docker("m1", "service --help").contains("\n  rollback "));
    String create = swarm.docker("m1", "service create --help");
    assertTrue(create.startsWith("Usage:  docker service create [OPTIONS] IMAGE"), create);
    assertTrue(create.contains("\n  -e, --env NAME=VALUE "), create);
    assertTrue(create.contains("\n      --replicas N "), create);
    WorldStage.Printed run =
        swarm.stage().docker("m1", "service create -d --name x busybox ls --help", 1_000_000_000L);
    assertFalse(run.stdout().contains("Usage"), run.stdout());
  }
}
