package dev.swarmsim.simulator.swarm.world.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.swarm.world.Swarm;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The daemon's rules, which the Engine API shares, through the in-process docker command. */
class DaemonRulesTest {
  private final Swarm swarm = Swarm.of("managers: 1, workers: 1");

  @Test
  void namesAreRegularExpressions() {
    docker("network create web");
    docker("network create web2");
    docker("volume create web");
    docker("volume create web2");
    docker("run -d --name web nginx");
    docker("run -d --name web2 nginx");
    assertEquals("web", docker("network ls -f 'name=^web$' --format {{.Name}}"));
    assertEquals("web", docker("volume ls -q -f 'name=^web$'"));
    assertEquals("web", docker("ps -f 'name=^/web$' --format {{.Names}}"));
    assertEquals("", docker("ps -q -f 'name=('"));
  }

  @Test
  void containersAreFilteredByPortAndPosition() {
    docker("run -d --name old -p 8080:80 -v data:/data nginx");
    docker("run -d --name new memcached");
    assertEquals("old", docker("ps -f publish=8000-9000 --format {{.Names}}"));
    assertEquals("old", docker("ps -f expose=80/tcp --format {{.Names}}"));
    assertEquals("", docker("ps -q -f expose=80/udp -f publish=80"));
    assertEquals("old", docker("ps -f before=new --format {{.Names}}"));
    assertEquals("new", docker("ps -f since=old -f isolation=default --format {{.Names}}"));
    assertEquals("old", docker("ps -f volume=/data --format {{.Names}}"));
    assertEquals("0.0.0.0:8080 [::]:8080", docker("port old 80"));
    swarm.rejects("m1", "ps -f since=nosuch", "No such container: nosuch");
  }

  @Test
  void imagesAreFilteredByAgeAndReference() {
    assertPrints("pull nginx:1.27", "Pull complete");
    docker("pull redis");
    assertEquals("nginx", docker("images -f before=redis --format {{.Repository}}"));
    assertEquals("redis", docker("images -f since=nginx:1.27 --format {{.Repository}}"));
    docker("tag nginx:1.27 other");
    assertEquals("nginx", docker("images 'ng?n*' --format {{.Repository}}"));
  }

  @Test
  void invalidValuesAreNamed() {
    swarm.rejects("m1", "ps -f health=fine", "Unrecognised filter value for health: fine");
    swarm.rejects("m1", "ps -f exited=x", "parsing \"x\"");
    swarm.rejects("m1", "ps -f publish=1:2", "should not contain ':': 1:2");
    swarm.rejects("m1", "volume ls -f dangling=maybe", "Invalid filter 'dangling=[maybe]'");
    swarm.rejects("m1", "network ls -f dangling=maybe", "invalid value for filter 'dangling'");
    swarm.rejects("m1", "pull NGINX", "must be lowercase");
  }

  @Test
  void onlyPredefinedNetworksAreBuiltIn() {
    assertEquals("bridge host none", docker("network ls -f type=builtin --format {{.Name}}"));
  }

  @Test
  void tasksHaveServiceLabelsAndFullNames() {
    docker("service create --name g --mode global -l s=1 --container-label c=1 nginx");
    String name = "g." + docker("node ls -q -f name=w1");
    String id = docker("service ps -q -f node=w1 g");
    assertEquals(id, docker("service ps -q -f label=s=1 -f name=" + name + " g"));
    assertEquals(id, docker("inspect --type task -f {{.ID}} " + name + "." + id));
    assertEquals("", docker("service ps -q -f label=c g"));
    swarm.rejects("m1", "inspect --type task g", "no such task: g");
    assertEquals("running", docker("ps -f network=bridge --format {{.State}}"));
  }

  @Test
  void jobsHaveTheirOwnModeAndDesiredState() {
    docker("service create --name job --mode replicated-job busybox true");
    assertEquals("job", docker("service ls -f mode=replicated-job --format {{.Name}}"));
    assertEquals("", docker("service ps -q -f desired-state=running job"));
    assertEquals(
        "Complete", docker("service ps -f desired-state=complete --format {{.DesiredState}} job"));
  }

  @Test
  void servicesCannotUseLocalNetworks() {
    docker("network create back");
    swarm.rejects("m1", "service create -d --network back nginx", "network back not found");
    swarm.rejects("m1", "service create -d --network nosuch nginx", "network nosuch not found");
    swarm.rejects(
        "m1", deploy("{driver: bridge}"), "The network s_back cannot be used with services");
    swarm.rejects("m1", deploy("{external: true}"), "not in the right scope");
  }

  @Test
  void serviceNetworksAreFoundByIdPrefix() {
    String id = docker("network create -d overlay back");
    docker("service create -d --name web --network " + id.substring(0, 8) + " nginx");
    assertPrints("service inspect web", id);
    docker("service update -d --network-rm " + id.substring(0, 8) + " web");
    assertFalse(docker("service inspect -f '{{json .Spec}}' web").contains(id));
  }

  @Test
  void pruneRemovesOnlyWhatMatches() {
    docker("create --name kept -l keep nginx");
    docker("create --name old nginx");
    docker("network create --label keep net");
    docker("volume create --label keep data");
    docker("system prune -f --filter label!=keep");
    docker("volume prune -af --filter label!=keep");
    docker("container prune -f --filter until=1h");
    assertEquals("kept", docker("ps -a --format {{.Names}}"));
    assertEquals("data", docker("volume ls -q"));
    assertPrints("network prune --filter label=keep <<< y", "Deleted Networks: net");
  }

  @Test
  void inspectFindsEveryTypeOfObject() {
    docker("create --name web nginx");
    docker("volume create data");
    docker("config create settings - <<< text");
    assertEquals(
        "/web data docker_gwbridge", docker("inspect -f {{.Name}} /web data docker_gwbridge"));
    assertEquals("settings", docker("inspect -f {{.Spec.Name}} settings"));
    assertEquals(docker("image inspect nginx"), docker("inspect nginx"));
    assertFalse(docker("volume inspect -f {{.CreatedAt}} data").contains("."));
    assertEquals("1", docker("info -f {{.Images}}"));
  }

  @Test
  void ambiguousContainerPrefixIsRejected() {
    var firstDigits = new TreeSet<Character>();
    char digit;
    do {
      digit = docker("create nginx").charAt(0);
    } while (firstDigits.add(digit));
    swarm.rejects("m1", "logs " + digit, "Multiple IDs found");
  }

  @Test
  void registryHistoryAndPluginsAreServed() {
    assertEquals("nginx [OK]", docker("search --format '{{.Name}} {{.IsOfficial}}' nginx"));
    assertEquals("", docker("search -f stars=3 --format {{.Name}} nginx"));
    docker("pull nginx");
    assertEquals(docker("images -q"), docker("history -q nginx").split(" ", 2)[0]);
    assertPrints("plugin ls", "ENABLED");
    swarm.rejects("m1", "plugin inspect x", "plugin \"x\" not found");
    assertEquals("Total reclaimed space: 0B", docker("builder prune -f"));
  }

  @Test
  void containersAreConnectedAndUpdated() {
    docker("network create back");
    docker("run -d --name /web nginx");
    docker("network connect --alias www back web");
    assertEquals("web", docker("ps -f network=back --format {{.Names}}"));
    docker("network disconnect back web");
    assertEquals("", docker("ps -q -f network=back"));
    docker("update --restart always web");
    assertEquals("always", docker("inspect -f {{.HostConfig.RestartPolicy.Name}} web"));
    assertEquals("web", docker("stop -t -1 web"));
    assertEquals("web", docker("rm -f nosuch web"));
  }

  @Test
  void attachAndLogsSelectOutputByTime() {
    docker("run -d --name talk busybox sh -c 'echo early; sleep 20; echo late'");
    swarm.pass(5);
    assertEquals("late", docker("attach talk"));
    assertEquals("early", docker("logs --until 10s talk"));
    assertEquals("early late", docker("logs --since 1 talk"));
    swarm.rejects("m1", "attach talk", "stopped container");
  }

  @Test
  void onlyTheDeadNodeNeedsRotation() {
    String root = docker("swarm ca");
    swarm.stage().crash(List.of("w1"));
    docker("swarm ca --rotate -d");
    swarm.pass(30);
    assertEquals(
        "m1=Ready w1=Needs Rotation", docker("node ls --format {{.Hostname}}={{.TLSStatus}}"));
    assertEquals("true", docker("info -f {{.Swarm.Cluster.RootRotationInProgress}}"));
    assertEquals(root, docker("swarm ca"));
  }

  @Test
  void membershipIsCheckedBeforeTheListenAddress() {
    swarm.rejects("m1", "swarm init --listen-addr 192.0.2.1:2377", "already part of a swarm");
  }

  private static String deploy(String network) {
    return "stack deploy -c - s <<< '{version: \"3.8\", services: {web: {image: nginx,"
        + " networks: [back]}}, networks: {back: "
        + network
        + "}}'";
  }

  private void assertPrints(String line, String expected) {
    String output = docker(line);
    assertTrue(output.contains(expected), output);
  }

  /** Runs a command on the manager and returns its output as one line. */
  private String docker(String line) {
    return swarm.docker("m1", line).strip().replace('\n', ' ');
  }
}
