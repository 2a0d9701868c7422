package dev.swarmsim.simulator.swarm.world.membership;

import dev.swarmsim.simulator.swarm.world.Swarm;
import org.junit.jupiter.api.Test;

/** Nodes have IP addresses, which may change. */
final class NodeAddressTest {
  @Test
  void responsesShowAddresses() {
    Swarm.holds(
        "managers: 1, workers: 1",
        """
        steps:
          - {at: 10s, on: m1, docker: network create -d overlay back}
          - {at: 11s, on: m1, docker: service create -d --name api --network back --mode global nginx}
          - {at: 30s, on: m1, docker: network inspect -v back, shows: ['"IP": "192.168.100.1"', '"Host IP": "192.168.99.1"']}
          - {at: 31s, on: w1, docker: info, shows: ["Node Address: 192.168.100.1", "192.168.99.1:2377"]}
          - {at: 32s, on: m1, docker: node inspect self, shows: ['"192.168.99.1"', "192.168.99.1:2377"]}
        """);
  }

  @Test
  void constraintsMatchAddressesAndSubnets() {
    Swarm.holds(
        "managers: 1, workers: 3",
        """
        steps:
          - {at: 10s, on: m1, docker: service create -d --name api --mode global --constraint node.ip==192.168.100.0/24 --constraint node.ip!=192.168.100.2 nginx}
          - {at: 30s, on: m1, docker: "service ps --format {{.Node}} api", shows: [w1, w3], lacks: [m1, w2]}
        """);
  }

  @Test
  void joinAdvertisesAnAddress() {
    Swarm.holds(
        "managers: 1, spare: 2",
        """
        steps:
          - {at: 10s, on: m1, docker: swarm join-token -q manager, as: T}
          - {at: 11s, on: n1, docker: swarm join --token $T --advertise-addr 10.9.0.4 192.168.99.1}
          - {at: 20s, on: n2, docker: swarm join --token $T 10.9.0.4}
          - {at: 30s, on: m1, docker: node inspect n1, shows: ['"10.9.0.4"', "10.9.0.4:2377"]}
        """);
  }

  @Test
  void leaderWithoutAdvertiseAddressShowsZeros() {
    Swarm.holds(
        "managers: 2",
        """
        steps:
          - {at: 10s, on: m1, docker: "node inspect -f {{.Status.Addr}} m2", shows: 192.168.99.2}
          - {at: 11s, on: m1, docker: node demote m1}
          - {at: 90s, on: m2, docker: "node inspect -f {{.Status.Addr}} m2", shows: 0.0.0.0}
        """);
  }

  @Test
  void workerReconnectsFromItsNewAddress() {
    Swarm.holds(
        "managers: 1, workers: 1",
        """
        steps:
          - {at: 10s, readdress: w1, ip: 10.9.0.7}
          - {at: 11s, readdress: w1, ip: 192.168.99.1}
          - {at: 40s, on: m1, docker: node inspect w1, shows: [10.9.0.7, ready]}
        """);
  }

  @Test
  void managerWithNewAddressMustReenterRaft() {
    Swarm.holds(
        "managers: 3",
        """
        steps:
          - {at: 10s, shutdown: m3, for: 10s}
          - {at: 15s, readdress: m3, ip: 10.9.0.8}
          - {at: 90s, on: m1, docker: node inspect m3, shows: [unreachable, down, "192.168.99.3:2377"]}
          - {at: 91s, on: m1, docker: node demote m3}
          - {at: 3m, on: m1, docker: node promote m3}
          - {at: 4m, on: m3, docker: node inspect m3, shows: "10.9.0.8:2377", lacks: unreachable}
        """);
  }

  @Test
  void founderWithNewAddressCannotBePromotedAgain() {
    Swarm.holds(
        "managers: 3",
        """
        steps:
          - {at: 10s, shutdown: m1, for: 10s}
          - {at: 15s, readdress: m1, ip: 10.9.0.8}
          - {at: 91s, on: m2, docker: node demote m1}
          - {at: 3m, on: m2, docker: node promote m1}
          - {at: 5m, on: m1, docker: info, shows: ["Swarm: error", "using its advertised address"]}
        """);
  }

  @Test
  void formerMemberStaysUnreachableWhenItsMachineJoinsFromANewAddress() {
    Swarm.holds(
        "managers: 3",
        """
        steps:
          - {at: 10s, on: m3, docker: swarm leave --force}
          - {at: 20s, readdress: m3, ip: 10.9.0.8}
          - {at: 60s, on: m1, docker: swarm join-token -q manager, as: TOKEN}
          - {at: 61s, on: m3, docker: swarm join --token $TOKEN m1}
          - {at: 2m, on: m1, docker: "node ls --format '{{.Status}} {{.ManagerStatus}}'", shows: Down Unreachable}
        """);
  }

  @Test
  void forcedClusterAtANewAddressHasOnlyTheWorkersThatJoinThere() {
    Swarm.holds(
        "managers: 1, workers: 1, spare: 1",
        """
        steps:
          - {at: 10s, readdress: m1, ip: 10.9.0.8}
          - {at: 20s, on: m1, docker: swarm init --force-new-cluster --advertise-addr 10.9.0.8}
          - {at: 30s, on: m1, docker: swarm join-token -q worker, as: TOKEN}
          - {at: 31s, on: n1, docker: "swarm join --token $TOKEN 10.9.0.8:2377"}
          - {at: 90s, on: m1, docker: "node ls --format '{{.Hostname}} {{.Status}}'", shows: [n1 Ready, w1 Down]}
          - {at: 91s, on: m1, docker: "node inspect -f '{{.Status.Addr}} {{.ManagerStatus.Addr}}' m1", shows: "10.9.0.8 192.168.99.1:2377"}
          - {at: 92s, stop: n1, for: 2s}
          - {at: 3m, on: m1, docker: "node ls --format '{{.Hostname}} {{.Status}}'", shows: n1 Down}
        """);
  }

  @Test
  void forcedClusterKeepsAnAddressThatWasAdvertisedEarlier() {
    Swarm.holds(
        "managers: 1, spare: 2",
        """
        steps:
          - {at: 10s, on: n1, docker: swarm init --advertise-addr 10.9.0.8}
          - {at: 11s, on: n1, docker: swarm join-token -q worker, as: TOKEN}
          - {at: 12s, on: n2, docker: "swarm join --token $TOKEN 10.9.0.8:2377"}
          - {at: 20s, on: n1, docker: swarm init --force-new-cluster, shows: "10.9.0.8:2377"}
          - {at: 2m, on: n1, docker: node ls, lacks: Down}
        """);
  }

  @Test
  void majorityWithNewAddressesNeedsAForcedCluster() {
    // The forced cluster takes the address from its Raft log, as on dockerd 20.10.24.
    Swarm.holds(
        "managers: 2",
        """
        steps:
          - {at: 10s, readdress: m1, ip: 10.9.0.8}
          - {at: 10m, on: m1, docker: node ls, refused: does not have a leader}
          - {at: 11m, on: m1, docker: swarm init --force-new-cluster, shows: "192.168.99.1:2377"}
        """);
  }
}
