package dev.swarmsim.simulator.swarm.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Plugins, generic resources and host paths decide where tasks run and appear in responses. */
class MachineEquipmentTest {
  @Test
  void tasksRunOnlyWhereTheirPluginsAre() {
    var swarm = Swarm.of("managers: 1, workers: 2, nodes: {w2: {plugins: [acme/san, logship]}}");

    swarm.docker(
        "m1",
        "service create --name store --replicas 2 --log-driver logship --mount"
            + " src=d{{.Task.Slot}},dst=/d,volume-driver=acme/san,volume-opt=lun={{.Task.Slot}}"
            + " redis");

    assertEquals("w2\nw2\n", swarm.docker("m1", "service ps --format {{.Node}} store"));
    assertEquals(
        "acme/san:latest 2\n",
        swarm.docker("w2", "volume inspect -f '{{.Driver}} {{.Options.lun}}' d2"));
    assertTrue(swarm.docker("m1", "node inspect --pretty w2").contains("acme/san:latest, local"));
  }

  @Test
  void engineListsAndUsesItsPlugins() {
    var swarm = Swarm.of("managers: {count: 1, plugins: [acme/san, logship]}");

    assertEquals(
        "logship:latest\n",
        swarm.docker("m1", "plugin ls -f capability=logdriver --format {{.Name}}"));
    assertTrue(swarm.docker("m1", "plugin inspect acme/san").contains("docker.volumedriver/1.0"));
    assertEquals("[local]\n", swarm.docker("m1", "info -f {{.Plugins.Volume}}"));
    swarm.docker("m1", "volume create -d acme/san a");
    swarm.rejects("m1", "volume create -d logship b", "error looking up volume plugin");
    swarm.docker("m1", "create --mount src=c,dst=/c,volume-driver=acme/san nginx");
    assertEquals("a\nc\n", swarm.docker("m1", "volume ls -q -f driver=acme/san:latest"));
    var run =
        swarm
            .stage()
            .docker(
                "m1",
                "run -d --mount src=d,dst=/d,volume-driver=nas nginx",
                TimeUnit.MINUTES.toNanos(1));
    assertEquals(125, run.exitCode());
    assertTrue(run.stderr().contains("error looking up volume plugin nas"), run::stderr);
    swarm.rejects("m1", "plugin inspect acme/san:2", "not found");
  }

  @Test
  void networkOfAPluginSpansTheNodesThatHaveIt() {
    var swarm = Swarm.of("managers: {count: 1, plugins: {network: fabric}}, workers: 1");

    swarm.docker("m1", "network create -d fabric back");
    swarm.docker("m1", "service create --name api --replicas 2 --network back nginx");

    assertEquals("m1\nm1\n", swarm.docker("m1", "service ps --format {{.Node}} api"));
  }

  @Test
  void tasksBeyondTheCountedUnitsStayPending() {
    Swarm.holds(
        "managers: 1, workers: {count: 2, generic-resources: {fpga: 3}}",
        """
        steps:
          - {at: 5s, on: m1, docker: service create -d --name a --replicas 3 --generic-resource fpga=2 nginx}
        expect:
          at: [{time: 30s, that: running(a) == 2 and pending(a) == 1}]
        """);
  }

  @Test
  void containerLearnsItsNamedUnits() {
    var swarm = Swarm.of("managers: {count: 1, generic-resources: {gpu: [a1, b2, c3]}}");

    swarm.docker("m1", "service create --name render --generic-resource gpu=2 nginx");

    String container = swarm.docker("m1", "ps -q").strip();
    assertTrue(
        swarm.docker("m1", "exec " + container + " env").contains("DOCKER_RESOURCE_GPU=a1,b2"));
    for (String command : List.of("info -f '{{json .}}'", "node inspect -f '{{json .}}' m1")) {
      assertTrue(
          swarm.docker("m1", command).contains("{\"Kind\":\"gpu\",\"Value\":\"c3\"}"), command);
    }
  }

  @Test
  void bindMountIsRejectedWhereItsSourceIsMissing() {
    var swarm =
        Swarm.of(
            "managers: {count: 1, host-paths: /srv/web}, workers: {count: 1, host-paths:"
                + " /srv/webs/}");

    swarm.docker(
        "m1",
        "service create -d --name site --mode global --restart-condition none --mount"
            + " type=bind,src=/var/run/docker.sock,dst=/s --mount"
            + " type=bind,src=/srv/web/..//webs/a,dst=/a nginx");
    swarm.pass(20);

    assertEquals("", swarm.docker("m1", "ps -q"));
    assertEquals(1, swarm.docker("w1", "ps -q").lines().count());
    assertTrue(
        swarm
            .docker("m1", "service ps --no-trunc site")
            .contains("bind source path does not exist: /srv/"));
  }
}
