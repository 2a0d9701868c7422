package dev.swarmsim.simulator.swarm.world.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.swarm.world.SingleEngineFixture;
import dev.swarmsim.simulator.swarm.world.Swarm;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Names and connections as processes in containers see them. */
class NetworkToolsTest extends SingleEngineFixture {
  @BeforeEach
  void startServiceAndClient() {
    docker("network create -d overlay --attachable front");
    docker("service create --name web --replicas 2 -p 8080:80 --network front shop/web");
    docker("run -d --name box --network front busybox sleep 1d");
  }

  private String inBox(String script) {
    return docker("exec box sh -c '" + script + "'");
  }

  @Test
  void serviceHasOneAddressAndItsTasksOneEach() {
    assertEquals("10.0.1.2        WEB.front\n", inBox("getent hosts WEB.front"));
    assertEquals("2\n", inBox("nslookup tasks.web | grep -c ^Name"));
    reports("exec box ping -c1 wbe", 1, "ping: bad address 'wbe'");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "curl -s web",
        "wget -qO- http://w1:8080/",
        "curl 172.17.0.1:8080",
        "curl tasks.web"
      })
  void connectionsAlternateBetweenTasks(String request) {
    assertEquals(
        "      3 web.1\n      3 web.2\n",
        inBox(
            "for i in $(seq 6); do %s; done | cut -d\" \" -f1 | sort | uniq -c"
                .formatted(request)));
  }

  @Test
  void otherNetworksHaveNeitherNameNorRoute() {
    reports("run --rm busybox curl web", 6, "Could not resolve host: web");
    reports("run --rm busybox curl -m 2 10.0.1.2", 28, "after 2001 milliseconds");
    reports("run --rm --network none busybox wget m1:8080", 1, "bad address");
  }

  @Test
  void onlyUserDefinedBridgesResolveContainerNames() {
    docker("network create --subnet 182.18.0.0/16 own");
    docker("run -d --name aa --network own shop/web");
    docker("run -d --name bb shop/web");
    assertTrue(docker("run --rm --network own busybox ping -c2 aa").contains("2 packets received"));
    assertTrue(docker("run --rm --network own busybox curl 182.18.0.2").startsWith("aa on m1"));
    reports("run --rm busybox ping -c1 bb", 1, "bad address");
  }

  @Test
  void redisPingFailsOnAServerThatIsNotRedis() {
    docker("run -d --name cache --network front redis");
    docker("run -d --name site --network front nginx");
    assertEquals("PONG\n", inBox("redis-cli -h cache ping"));
    reports("exec box redis-cli -h site -p 80 ping", 1, "the server is nginx, not Redis");
  }

  @Test
  void sleepingContainerListensOnNoPort() {
    reports("exec box nc -zv box 80", 1, "Connection refused");
    reports("run --rm busybox curl localhost", 7, "Couldn't connect to server");
  }

  @Test
  void mainProcessWaitsForAServiceThatStartsLater() {
    docker(
        "run -d --name waits --network front busybox sh -c 'until x=$(curl -s db); do sleep 1;"
            + " done; echo $x'");
    swarm.pass(20);
    assertEquals("", docker("logs waits"));
    docker("service create --name db --network front shop/db");
    assertEquals("0\n", docker("wait waits"));
    docker("service rm db");
    swarm.pass(20);
    assertTrue(docker("logs waits").startsWith("db.1 on "));
  }

  @Test
  void internetHostsAreNamedAndKeepAServiceRunning() {
    reports("exec box curl https://example.com", 125, "simulates no internet");
    docker("service create --name hello alpine ping example.com");
    swarm.pass(60);
    assertEquals(1, docker("service ps -q hello").lines().count());
  }

  @Test
  void cutOffTaskTimesOutUntilGossipDropsIt() {
    Swarm.holds(
        "managers: 1, workers: 1",
        """
        steps:
          - {at: 20s, on: m1, docker: network create -d overlay --attachable n}
          - {at: 21s, on: m1, docker: service create -d --name web --replicas 2 --network n shop/web}
          - {at: 22s, on: m1, docker: run -d --name box --network n busybox sleep 1d}
          - {at: 60s, isolate: w1, for: 30s}
          - at: 61s
            on: m1
            docker: exec box sh -c 'for i in 1 2; do curl -m1 web 2>&1; done; true'
            shows: [timed out, on m1]
          - {at: 67s, on: m1, docker: exec box sh -c 'curl web && curl web', lacks: on w1}
          - {at: 68s, on: m1, docker: exec box sh -c '! ping -c2 -W1 w1', shows: 100% packet loss}
        """);
  }

  @Test
  void linksAndExtraHostsResolveOnTheDefaultBridge() {
    docker("rm -f box");
    docker("run -d --name store shop/db");
    createBox(
        "'Cmd':['sleep','1d'],'HostConfig':{'Links':['store:db'],'ExtraHosts':['gw:host-gateway']}");
    docker("start box");
    assertEquals("172.17.0.2      db\n", inBox("getent hosts db"));
    assertEquals("172.17.0.1      gw\n", inBox("getent hosts gw"));
    assertTrue(inBox("! nslookup gw").contains("NXDOMAIN"));
  }

  @Test
  void pingTakesLongerOverASlowLink() {
    Swarm.holds(
        "managers: 1, workers: 1",
        """
        steps:
          - {at: 20s, delay: m1, to: w1, by: 250ms, for: 30s}
          - {at: 21s, on: m1, docker: run busybox ping -c1 w1, shows: time=50}
        """);
  }
}
