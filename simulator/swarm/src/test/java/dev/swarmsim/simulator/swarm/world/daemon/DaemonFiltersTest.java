package dev.swarmsim.simulator.swarm.world.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.swarm.world.Swarm;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Details of dockerd's filters, log options and error codes. */
class DaemonFiltersTest {
  private final Swarm swarm = Swarm.of("managers: 1");

  @Test
  void emptyLabelValueIsAWildcardOnlyInTheSwarm() {
    docker("service create --name web -l tier=front --container-label tier=front nginx");

    assertEquals("web", docker("service ls -f label=tier= --format {{.Name}}"));
    assertEquals("", docker("service ls -q -f label=tier=back"));
    assertEquals("", docker("ps -q -f label=tier="));
  }

  @Test
  void updatedNodeHasPendingMembership() {
    assertEquals("", docker("node ls -q -f membership=pending"));

    docker("node update --label-add zone=a m1");

    assertEquals("m1", docker("node ls -f membership=pending --format {{.Hostname}}"));
    assertEquals("", docker("node ls -q -f membership=accepted"));
  }

  @Test
  void endpointKeepsItsModeAfterItsLastPort() {
    String endpoint = "service inspect -f '{{json .Endpoint}}' web";
    docker("service create --name web nginx");
    assertEquals("{\"Spec\":{}}", docker(endpoint));

    docker("service update --publish-add 8080:80 web");
    docker("service update --publish-rm 80 web");
    docker("service scale web=2");

    assertEquals("{\"Spec\":{\"Mode\":\"vip\"}}", docker(endpoint));
  }

  @Test
  void ancestorIsAnyReferenceToTheImage() {
    docker("run -d --name web nginx");
    docker("run -d redis");
    docker("tag nginx proxy");

    assertEquals("web", docker("ps -f ancestor=proxy --format {{.Names}}"));
    assertEquals("web", docker("ps --format {{.Names}} -f ancestor=" + docker("images -q nginx")));
    assertEquals("", docker("ps -q -f ancestor=nosuch"));
  }

  @Test
  void psListsRestartingButNotExitedContainers() {
    docker("run -d --name once busybox false");
    docker("run -d --name loop --restart always busybox false");
    swarm.pass(90);

    assertEquals("loop=restarting", docker("ps --format {{.Names}}={{.State}}"));
    assertEquals("", docker("ps -q -f exited=1"));
    assertEquals("once", docker("ps -a -f exited=1 --format {{.Names}}"));
  }

  @Test
  void eventsMatchPrefixesAndIgnoreUnknownKeys() {
    docker("run -d --name website nginx");
    docker("exec website echo hi");
    String events = "events --until 0s --format {{.Action}} ";

    assertEquals("start", docker(events + "-f container=web -f event=start -f colour=red"));
    assertEquals("exec_start: echo hi", docker(events + "-f event=exec_start"));
    assertEquals("", docker(events + "-f event=sta"));
    swarm.rejects(
        "m1", "events --since 20.5 --until 10", "(20.5) cannot be after `until` time (10)");
  }

  @Test
  void configsHaveNoNamesFilterAndBooleansAreExact() {
    assertEquals("", docker("secret ls -q -f names=x"));
    swarm.rejects("m1", "config ls -f names=x", "Invalid filter 'names'");
    swarm.rejects("m1", "ps -f is-task=T", "Invalid filter 'is-task=[T]'");
  }

  @Test
  void serviceLogsNeedRawForATtyAndAValidTail() {
    docker("service create -t --name talk busybox sh -c 'echo hi; sleep 999'");

    assertEquals("hi", docker("service logs --raw talk"));
    swarm.rejects("m1", "service logs talk", "only supported with --raw");
    swarm.rejects("m1", "service logs --raw --tail few talk", "must be a positive integer");
    swarm.rejects("m1", "service logs --raw --tail=-1 talk", "negative tail");
  }

  @Test
  void emptyNameIsGeneratedAndStatsCountProcesses() {
    String id = docker("run -d busybox sh -c 'echo hi; sleep 999; echo bye'");
    docker("service create -d --name '' nginx");

    assertTrue(docker("service ls --format {{.Name}}").matches("[a-z]+_[a-z]+"));
    assertEquals("2", docker("stats --no-stream --format {{.PIDs}} " + id));
  }

  @Test
  void timeoutCodeShowsWhetherALeaderWasKnown() {
    Swarm pair = Swarm.of("managers: 2");
    boolean firstLeads =
        pair.docker("m1", "node ls --format {{.ManagerStatus}}").startsWith("Leader");
    String follower = firstLeads ? "m2" : "m1";

    pair.stage().crash(List.of(firstLeads ? "m1" : "m2"));
    pair.rejects(follower, "node ls", "code = DeadlineExceeded desc = context deadline exceeded");

    pair.stage().crash(List.of(follower));
    pair.stage().restart(List.of(follower));
    pair.pass(5);
    pair.rejects(follower, "node ls", "code = Unknown desc = context deadline exceeded");
  }

  private String docker(String line) {
    return swarm.docker("m1", line).strip().replace('\n', ' ');
  }

  @Test
  void patternsHaveGosSyntax() {
    docker("volume create 123");
    docker("volume create abc");
    docker("pull redis");
    docker("pull nginx");

    assertEquals("123", docker("volume ls -q -f 'name=^[[:digit:]]+$'"));
    assertEquals("abc", docker("volume ls -q -f 'name=(?P<n>b)'"));
    assertEquals("", docker("volume ls -q -f 'name=^(?!abc)'"));
    assertEquals("redis", docker("images -f 'reference=[p-s]e*s' --format {{.Repository}}"));
  }
}
