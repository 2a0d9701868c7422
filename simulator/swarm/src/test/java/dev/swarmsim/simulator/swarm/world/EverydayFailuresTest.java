package dev.swarmsim.simulator.swarm.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.CpuPlatform;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import dev.swarmsim.simulator.swarm.SwarmRun;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Firewalls, MTUs, memory, NFS, backups, platforms and log collectors, beyond their shipped
 * scenarios.
 */
final class EverydayFailuresTest {
  /** A client on m1 and a server on w1. Steps continue at 30s. */
  private static final String OVERLAY =
      """
      cluster: {managers: 1, workers: 2}
      steps:
        - {at: 5s, on: m1, docker: network create -d overlay --attachable %s back}
        - {at: 6s, on: m1, docker: service create -d --name web --network back -p 8080:80 --constraint node.hostname==w1 nginx}
        - {at: 6s, on: m1, docker: run -d --name client --network back alpine sleep 1d}
      """;

  /** The same from spare machines, with options for init and for join. */
  private static final String BY_HAND =
      """
      cluster: {managers: 0, spare: 2}
      steps:
        - {at: 1s, on: n1, docker: swarm init %s}
        - {at: 3s, on: n1, docker: swarm join-token -q worker, as: TOKEN}
        - {at: 4s, on: n2, docker: swarm join --token $TOKEN %s n1:2377}
        - {at: 8s, on: n1, docker: network create -d overlay --attachable back}
        - {at: 9s, on: n1, docker: service create -d --name web --network back --constraint node.hostname==n2 nginx}
        - {at: 9s, on: n1, docker: run -d --name client --network back alpine sleep 1d}
      """;

  private static ScenarioSpec read(String text) throws ScenarioException {
    return SwarmRun.READER.read(
        "test.yaml", "scenario: 1\nname: test\nnetwork: {wire: direct}\n" + text);
  }

  private static SwarmRun holds(String text) throws ScenarioException {
    SwarmRun result = SwarmRun.of(read(text), RunOptions.DEFAULT);
    assertTrue(result.held(), result::toString);
    return result;
  }

  @Test
  void firewallBetweenTwoNodesSparesTheThird() throws ScenarioException {
    holds(
        OVERLAY.formatted("")
            + """
              - {at: 30s, firewall: m1, port: 4789, from: w1}
              - {at: 31s, on: m1, request: 8080, shows: no answer}
              - {at: 31s, on: w2, request: 8080, shows: answered}
              - {at: 31s, on: m1, docker: exec client ping -c 1 w1}
            """);
  }

  @Test
  void gossipTakesADetourAroundAFirewallBetweenTwoNodes() throws ScenarioException {
    holds(
        OVERLAY.formatted("")
            + """
              - {at: 30s, firewall: w1, port: 7946, from: m1}
              - {at: 50s, on: m1, docker: exec client wget -qO- web, shows: web.1}
            """);
  }

  @Test
  void nodeBehindAClosedGossipPortKeepsItsPeers() throws ScenarioException {
    holds(
        OVERLAY.formatted("")
            + """
              - {at: 30s, firewall: w1, port: 7946}
              - {at: 50s, on: w1, docker: network inspect ingress, shows: 192.168.99.1}
              - {at: 50s, on: m1, docker: network inspect ingress, lacks: 192.168.100.1}
            """);
  }

  @Test
  void closedSwarmPortLeavesContainersConnected() throws ScenarioException {
    holds(
        OVERLAY.formatted("")
            + """
              - {at: 30s, firewall: m1, port: 2377}
              - {at: 60s, on: m1, docker: node ls, shows: Down}
              - {at: 60s, on: m1, docker: exec client wget -qO- web, shows: web.1}
            """);
  }

  @Test
  void closedSwarmPortOfAWorkerMattersOnlyAfterItsPromotion() throws ScenarioException {
    holds(
        """
        cluster: {managers: 3, workers: 1}
        steps:
          - {at: 5s, firewall: w1, port: 2377}
          - {at: 60s, on: m1, docker: node ls, lacks: [Down, Unreachable]}
          - {at: 60s, explain: nodes, shows: no firewall}
          - {at: 61s, on: m1, docker: node promote w1}
          - {at: 2m, on: w1, docker: node ls, exit: 1}
          - {at: 3m, explain: nodes, shows: a firewall closes port 2377 of w1}
          - {at: 3m, heal: all}
          - {at: 4m, on: w1, docker: node ls, lacks: [Down, Unreachable]}
        """);
  }

  @Test
  void firewallOnAnUnusedPortIsReportedAsWithoutEffect() throws ScenarioException {
    SwarmRun result =
        holds(OVERLAY.formatted("") + "  - {at: 30s, firewall: all, port: 9, for: 5s}\n");
    assertTrue(result.toString().contains("had no effect"), result::toString);
  }

  @Test
  void firewallOnAPublishedPortStopsVisitorsOfThatNode() throws ScenarioException {
    holds(
        OVERLAY.formatted("")
            + """
              - {at: 30s, firewall: w1, port: 8080}
              - {at: 31s, on: w1, request: 8080, shows: no answer}
              - {at: 31s, on: w2, request: 8080, shows: answered}
              - {at: 32s, explain: web, shows: the published port 8080 of w1}
            """);
  }

  @Test
  void dataPathPortMovesTheOverlayTraffic() throws ScenarioException {
    holds(
        BY_HAND.formatted("--data-path-port 5789", "")
            + """
              - {at: 30s, firewall: all, port: 4789}
              - {at: 31s, on: n1, docker: exec client ping -c 1 tasks.web}
              - {at: 35s, firewall: all, port: 5789}
              - {at: 36s, on: n1, docker: exec client ping -c 1 -W 1 tasks.web, exit: 1}
            """);
  }

  @Test
  void dataPathAddressesOnASecondNetworkAvoidTheFirewall() throws ScenarioException {
    holds(
        BY_HAND.formatted("--data-path-addr 172.30.0.1", "--data-path-addr 172.30.0.2")
            + """
              - {at: 30s, firewall: all, port: 4789}
              - {at: 31s, on: n1, docker: exec client ping -c 1 tasks.web}
            """);
  }

  @Test
  void dataPathAddressOfAnotherMachineLosesTheTraffic() throws ScenarioException {
    holds(
        BY_HAND.formatted("", "--data-path-addr 192.168.200.1")
            + """
              - {at: 31s, on: n1, docker: exec client ping -c 1 -W 1 tasks.web, exit: 1}
              - {at: 35s, explain: web, shows: belongs to n1}
              - {at: 35s, on: n2, docker: swarm leave}
              - {at: 40s, on: n2, docker: "swarm init --data-path-addr 10.1.1.1:4789", refused: without a port number}
            """);
  }

  @Test
  void largestPingIs78BytesBelowTheMtu() throws ScenarioException {
    holds(
        OVERLAY.formatted("")
            + """
              - {at: 30s, mtu: w1, size: 1400}
              - {at: 31s, on: m1, docker: exec client ping -c 1 -s 1322 tasks.web, shows: 1330 bytes from}
              - {at: 32s, on: m1, docker: exec client ping -c 1 -W 1 -s 1323 tasks.web, exit: 1}
            """);
  }

  @Test
  void networkWithASmallerMtuSplitsItsPackets() throws ScenarioException {
    holds(
        OVERLAY.formatted("--opt com.docker.network.driver.mtu=1300")
            + """
              - {at: 30s, mtu: w1, size: 1400}
              - {at: 31s, on: m1, docker: exec client ping -c 1 -s 3000 tasks.web}
            """);
  }

  @Test
  void containersOfALostNodeFillTheMemoryOfTheNext() throws ScenarioException {
    holds(
        """
        cluster: {managers: 1, workers: {count: 2, memory: 2g}}
        images:
          app: {memory: {starts: 700m}}
        steps:
          - {at: 5s, on: m1, docker: service create -d --name app --replicas 4 --constraint node.role==worker app}
          - {at: 59s, on: m1, docker: service ps app, lacks: Failed}
          - {at: 60s, crash: w2}
          - {at: 3m, on: m1, docker: service ps --no-trunc app, shows: non-zero exit (137)}
        """);
  }

  @Test
  void oomScoreAdjustmentChangesTheVictim() throws ScenarioException {
    holds(
        """
        cluster: {managers: {count: 1, memory: 2g}}
        images:
          large: {memory: {starts: 1300m}}
          small: {memory: {starts: 800m}}
        steps:
          - {at: 5s, on: m1, docker: run -d --name large --oom-score-adj -500 large}
          - {at: 10s, on: m1, docker: run -d --name small small}
          - {at: 20s, on: m1, docker: "inspect -f {{.State.OOMKilled}} small", shows: "true"}
          - {at: 20s, on: m1, docker: ps, shows: large}
        """);
  }

  @Test
  void nfsFilesAreSharedByExportAndOutliveTheirVolumes() throws ScenarioException {
    holds(
        """
        cluster: {managers: 1, workers: 2}
        steps:
          - {at: 1s, on: w1, docker: "volume create -o type=nfs -o o=addr=10.9.0.1 -o device=:/export/a one"}
          - {at: 1s, on: w2, docker: "volume create -o type=nfs4 -o device=10.9.0.1:/export two"}
          - {at: 1s, on: m1, docker: "volume create -o type=nfs -o o=addr=10.9.0.2 -o device=:/export/a other"}
          - {at: 2s, on: w2, docker: "run -d --name reader -v two:/d alpine sleep 1d"}
          - {at: 10s, on: w1, docker: "run --rm -v one:/d alpine sh -c 'echo hello > /d/f'"}
          - {at: 20s, on: w1, docker: volume rm one}
          - {at: 21s, on: w2, docker: exec reader cat /d/a/f, shows: hello}
          - {at: 22s, on: w2, docker: "run --rm -v two:/d alpine cat /d/a/f", shows: hello}
          - {at: 23s, on: m1, docker: "run --rm -v other:/d alpine cat /d/f", exit: 1}
        """);
  }

  @Test
  void nfsServerOnANodeIsDownWithThatNode() throws ScenarioException {
    holds(
        """
        cluster: {managers: 1, workers: 2}
        steps:
          - {at: 1s, on: w1, docker: "volume create -o type=nfs -o o=addr=192.168.100.2 -o device=:/export data"}
          - {at: 2s, on: w1, docker: "run -d --name app --health-cmd true --health-interval 1s -v data:/d nginx"}
          - {at: 10s, crash: w2, for: 20s}
          - {at: 20s, on: w1, docker: ps, shows: (unhealthy)}
          - {at: 20s, on: w1, docker: "run -v data:/d alpine true", refused: connection timed out}
          - {at: 40s, on: w1, docker: ps, shows: (healthy)}
        """);
  }

  @Test
  void onlyDriversThatConnectAtTheStartMissTheirCollector() throws ScenarioException {
    holds(
        """
        cluster: {managers: 1, workers: 1}
        steps:
          - {at: 1s, log-collector: down, on: w1}
          - {at: 2s, on: m1, docker: run -d --log-driver fluentd nginx}
          - {at: 2s, on: w1, docker: "run -d --log-driver gelf --log-opt gelf-address=udp://10.9.0.1:12201 nginx"}
          - at: 2s
            on: w1
            docker: run -d --log-driver gelf --log-opt gelf-address=tcp://10.9.0.1:12201 nginx
            refused: "gelf: cannot connect to GELF endpoint: 10.9.0.1:12201 dial tcp 10.9.0.1:12201: connect: connection refused"
          - at: 2s
            on: w1
            docker: run -d --log-driver syslog --log-opt syslog-address=tcp+tls://10.9.0.1 nginx
            refused: "failed to initialize logging driver: dial tcp 10.9.0.1:514: connect"
          - at: 2s
            on: w1
            docker: run -d --log-driver splunk --log-opt splunk-url=http://10.9.0.1:8088 --log-opt splunk-token=t nginx
            refused: 'Options "http://10.9.0.1:8088/services/collector/event/1.0": dial tcp 10.9.0.1:8088'
        """);
  }

  @Test
  void restoreBesideLiveManagersLeavesThemAlone() throws ScenarioException {
    holds(
        """
        cluster: {managers: 3, workers: 1}
        settings: {snapshot-every: 5}
        steps:
          - {at: 10s, on: m1, docker: service create -d --name web nginx}
          - {at: 20s, backup: m3}
          - {at: 30s, on: m1, docker: service create -d --name later nginx}
          - {at: 40s, restore: m3}
          - {at: 2m, on: m1, docker: service ls, shows: later}
          - {at: 2m, on: m3, docker: service ls, refused: does not have a leader}
          - {at: 3m, on: m3, docker: swarm init --force-new-cluster}
          - {at: 4m, on: m3, docker: service ls, shows: web, lacks: later}
        """);
  }

  @Test
  void restoredTwinOfALiveManagerDoesNotJoinItsGroup() throws ScenarioException {
    holds(
        """
        cluster: {managers: 3, workers: 1}
        limits: {events: 50000}
        steps:
          - {at: 10s, backup: m2}
          - {at: 20s, on: m1, docker: swarm init --force-new-cluster}
          - {at: 40s, restore: w1}
          - {at: 3m, on: m1, docker: "node ls -f role=manager", lacks: w1}
          - {at: 3m, on: w1, docker: node ls, exit: 1}
        """);
  }

  @Test
  void managerWithoutALogCannotForceANewCluster() throws ScenarioException {
    holds(
        """
        cluster: {managers: 3}
        steps:
          - {at: 10s, on: m1, docker: swarm init --force-new-cluster}
          - {at: 45s, on: m2, docker: swarm init --force-new-cluster, refused: not a swarm manager}
        """);
  }

  @Test
  void restoredManagerTakesNewManagersAndNeedsTheOldUnlockKey() throws ScenarioException {
    holds(
        """
        cluster: {managers: 1, workers: 2}
        steps:
          - {at: 5s, on: m1, docker: swarm update --autolock}
          - {at: 6s, on: m1, docker: swarm unlock-key -q, as: OLD}
          - {at: 10s, backup: m1}
          - {at: 15s, on: m1, docker: swarm unlock-key --rotate -q, as: NEW}
          - {at: 20s, restore: m1}
          - {at: 25s, on: m1, docker: swarm unlock <<< $NEW, refused: invalid key}
          - {at: 26s, on: m1, docker: swarm unlock <<< $OLD}
          - {at: 90s, on: m1, docker: node promote w1 w2}
          - {at: 2m, on: w2, docker: node ls, shows: Reachable, lacks: Unreachable}
        """);
  }

  @Test
  void imageWithSeveralPlatformsCannotBePulledOnAnother() throws ScenarioException {
    holds(
        """
        cluster: {managers: 1, workers: 2, nodes: {w1: {platform: armv7l}, w2: {platform: linux/arm64}}}
        images:
          app: {platforms: [linux/amd64, linux/arm64]}
        steps:
          - {at: 5s, on: w1, docker: pull app, refused: no matching manifest for linux/arm/v7}
          - {at: 5s, on: w2, docker: "version -f {{.Server.Arch}}", shows: arm64}
          - {at: 5s, on: m1, docker: service create -d --name resolved --replicas 6 app}
          - {at: 5s, on: m1, docker: service create -d --name blind --mode global --no-resolve-image app}
          - {at: 5s, on: m1, docker: service create -d --name any --mode global nginx}
          - {at: 30s, explain: blind, shows: found no matching manifest for w1}
          - {at: 31s, on: m1, docker: service update -d --image nginx --update-parallelism 0 resolved}
          - {at: 32s, on: m1, docker: "service inspect -f '{{json .Spec}}' resolved", lacks: amd64}
        expect:
          at:
            - {time: 30s, that: running(resolved) == 6 and running(resolved on w1) == 0 and running(blind) == 2 and running(any) == 3}
        """);
  }

  @Test
  void platformsAreWrittenBack() throws ScenarioException {
    ScenarioSpec scenario =
        read(
            """
            cluster: {managers: 1, workers: {count: 2, platform: linux/arm64, host-paths: [/srv]}, nodes: {w2: {platform: amd64}}}
            images:
              app: {platforms: [linux/arm64, linux/amd64], memory: {starts: 1g}}
            """);
    ScenarioSpec again = SwarmRun.READER.read("again.yaml", ScenarioWriter.write(scenario));
    assertEquals(scenario.cluster(), again.cluster());
    assertEquals(scenario.containers(), again.containers());
    assertEquals(
        List.of(CpuPlatform.AMD64, CpuPlatform.ARM64, CpuPlatform.AMD64),
        again.cluster().nodes().stream().map(node -> node.host().platform()).toList());
  }
}
