package dev.swarmsim.simulator.swarm.world.manager;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.swarm.world.Swarm;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests groups of managers, and their errors. The texts are those of a real swarm. */
class ManagersTest {
  private static final String NO_LEADER =
      "Error response from daemon: rpc error: code = Unknown desc = The swarm does not have a"
          + " leader. It's possible that too few managers are online. Make sure more than half of"
          + " the managers are online.";

  @Test
  void secondManagerJoinsRaftAlthoughItsOwnVoteIsNeeded() {
    var swarm = Swarm.of("managers: 1, spare: 1");
    String token = swarm.docker("m1", "swarm join-token -q manager").strip();

    String joined = swarm.docker("n1", "swarm join --token " + token + " m1:2377");

    assertEquals("This node joined a swarm as a manager.\n", joined);
    assertEquals(2, swarm.stage().facts().managersReachable());
    assertTrue(swarm.docker("n1", "node ls").contains("Reachable"));
  }

  @Test
  void followerForwardsWritesToTheLeader() {
    var swarm = Swarm.of("managers: 3");

    swarm.docker("m3", "service create --detach --name web nginx");

    assertTrue(swarm.docker("m2", "service ls").contains("web"));
  }

  @Test
  void responseForAStoppedEngineIsIgnoredAfterItsRestart() {
    Swarm.holds(
        "managers: 3",
        """
        steps:
          - {at: 30s, on: m1, docker: service create --detach --name web nginx}
          - {at: 60s, crash: m3}
          - {at: 61s, stall: m1, for: 6s}
          - {at: 62s, on: m2, docker: node update --availability drain m3, exit: 1}
          - {at: 63s, kill: m2, for: 1s}
          - {at: 65s, on: m2, docker: service scale --detach web=3}
          - {at: 70s, on: m1, docker: service ls, shows: /3}
        """);
  }

  @Test
  void requestJustAfterTheLossOfTheQuorumHangsForTwentySeconds() {
    var swarm = Swarm.of("managers: 3");
    swarm.pass(10);
    swarm.stage().crash(List.of("m1", "m2"));
    swarm.pass(1);
    double asked = swarm.seconds();

    swarm.rejects("m3", "service ls", "context deadline exceeded");

    assertEquals(20.0, swarm.seconds() - asked, 0.5);
  }

  @Test
  void withoutALeaderForMoreThanTenTicksARequestFailsImmediately() {
    var swarm = Swarm.of("managers: 3");
    swarm.pass(10);
    swarm.stage().crash(List.of("m1", "m2"));
    swarm.pass(40);
    double asked = swarm.seconds();

    swarm.rejects("m3", "service ls", NO_LEADER);

    assertEquals(0.0, swarm.seconds() - asked, 0.1);
  }

  @Test
  void isolatedLeaderServesReadsUntilItStepsDownAndLosesItsWrite() {
    Swarm.holds(
        "managers: 3",
        """
        steps:
          - {at: 60s, isolate: m1}
          - {at: 62s, on: m1, docker: node ls, shows: Leader}
          - {at: 63s, on: m1, docker: service create --detach --name lost nginx,
             refused: "raft: failed to process the request: node lost leader status"}
          - {at: 120s, on: m1, docker: service ls, refused: "The swarm does not have a leader"}
          - {at: 120s, on: m2, docker: service ls, lacks: lost}
        """);
  }

  @Test
  void leaderWhoseClockIsSetBackAndCorrectedKeepsItsNodes() {
    Swarm.holds(
        "managers: 1, workers: 2",
        """
        steps:
          - {at: 20s, clock: m1, jump: -60s, for: 30s}
          - {at: 90s, on: m1, docker: node ls, lacks: Down}
        """);
  }

  @Test
  void leaderWhoseClockWasSetForwardForAWhileStillNoticesALostNode() {
    Swarm.holds(
        "managers: 1, workers: 1",
        """
        steps:
          - {at: 20s, clock: m1, jump: 20m, for: 10s}
          - {at: 60s, crash: w1}
          - {at: 90s, on: m1, docker: node ls, shows: Down}
        """);
  }

  @Test
  void promotedNodeGetsNoIdFromALeaderWithoutAQuorum() {
    Swarm.holds(
        "managers: 3, workers: 1",
        """
        steps:
          - {at: 60s, pause: w1}
          - {at: 61s, on: m1, docker: node promote w1}
          - {at: 62s, id: cut, partition: [[m1, w1], [m2, m3]]}
          - {at: 62s, resume: w1}
          - {at: 66s, on: w1, docker: node ls, refused: Manager is being prepared}
          - {at: 67s, crash: m1}
          - {at: 2m, heal: all}
          - {at: 5m, on: w1, docker: node demote m1}
          - {at: 310s, crash: m2}
        expect:
          at:
            - {time: 2m, that: "leader == m2 or leader == m3"}
            - {time: 7m, that: "leader == m3 or leader == w1"}
        """);
  }

  @Test
  void demotedLeaderTransfersWithoutAnElectionTimeout() {
    Swarm.holds(
        "managers: 3",
        """
        steps:
          - {at: 60s, id: demote, on: m1, docker: node demote m1}
        expect:
          eventually:
            - {after: demote, within: 2s, that: "leader == m2 or leader == m3"}
            - {after: demote, within: 10s, that: "role(m1) == worker"}
        """);
  }

  @Test
  void forceNewClusterOfAWorkerIsRejectedAndOfAHealthyManagerWorks() {
    var swarm = Swarm.of("managers: 3, workers: 1");

    swarm.rejects(
        "w1",
        "swarm init --force-new-cluster",
        "Worker nodes can't be used to view or modify cluster state.");
    swarm.docker("m2", "swarm init --force-new-cluster");

    assertTrue(swarm.docker("m2", "node ls").contains("Leader"));
  }

  @Test
  void forcedNewClusterKeepsTheLatestAcknowledgedWrites() {
    var swarm = Swarm.of("managers: 3, workers: 1");
    swarm.docker("m1", "service create --detach --name web nginx");
    swarm.docker("m1", "service create --detach --name last nginx");
    swarm.docker("m1", "service rm web");

    swarm.docker("m1", "swarm init --force-new-cluster");

    String services = swarm.docker("m1", "service ls --format '{{.Name}}'");
    assertEquals("last\n", services);
  }

  @Test
  void managerDroppedByAForcedClusterCanLeaveAndRejoin() {
    Swarm.holds(
        "managers: 3",
        """
        steps:
          - {at: 20s, crash: [m2, m3]}
          - {at: 51s, on: m1, docker: swarm init --force-new-cluster}
          - {at: 52s, on: m1, docker: swarm join-token -q manager, as: TOKEN}
          - {at: 76s, restart: m2}
          - {at: 95s, on: m2, docker: swarm leave --force}
          - {at: 120s, on: m2, docker: "swarm join --token $TOKEN m1:2377"}
          - {at: 130s, on: m2, docker: node ls, shows: Reachable}
        """);
  }

  @Test
  void secondSwarmHasItsOwnQuorum() {
    Swarm.holds(
        "managers: 3, spare: 1",
        """
        steps:
          - {at: 30s, crash: [m2, m3]}
          - {at: 40s, on: n1, docker: swarm init}
          - {at: 50s, restart: m3}
          - {at: 120s, on: m1, docker: service create --detach --name web nginx}
          - {at: 121s, on: n1, docker: service ls, lacks: web}
        """);
  }

  @Test
  void workerRejectsManagerRequests() {
    var swarm = Swarm.of("managers: 1, workers: 1");

    for (String line : List.of("node ls", "service ls", "swarm join-token worker")) {
      swarm.rejects(
          "w1",
          line,
          "This node is not a swarm manager. Worker nodes can't be used to view or modify cluster"
              + " state. Please run this command on a manager node or promote the current node to a"
              + " manager.");
    }
  }

  @Test
  void pausedNodeDoesNotRespond() {
    Swarm.holds(
        "managers: 3",
        """
        steps:
          - {at: 60s, pause: m1}
          - {at: 61s, on: m1, docker: node ls, refused: Cannot connect to the Docker daemon}
          - {at: 2m, resume: m1}
          - {at: 130s, on: m1, docker: node ls, shows: Leader}
        expect:
          at:
            - {time: 119s, that: "not up(m1) and leader exists"}
        """);
  }

  @Test
  void leaveWarnsOfItsConsequences() {
    String manager =
        "You are attempting to leave the swarm on a node that is participating as a manager. ";
    var one = Swarm.of("managers: 1, spare: 1");
    var two = Swarm.of("managers: 2");
    var five = Swarm.of("managers: 5, workers: 1");

    one.rejects(
        "m1",
        "swarm leave",
        manager + "Removing the last manager erases all current state of the swarm.");
    one.rejects("n1", "swarm leave", "This node is not part of a swarm");
    two.rejects(
        "m2",
        "swarm leave",
        manager
            + "Removing this node leaves 1 managers out of 2. Without a Raft quorum your swarm will"
            + " be inaccessible.");
    five.rejects("m2", "swarm leave", manager + "The only way to restore a swarm");
    assertEquals("Node left the swarm.\n", five.docker("w1", "swarm leave"));
  }

  @Test
  void withoutALeaderLeavingIsRejectedToo() {
    var swarm = Swarm.of("managers: 2");
    swarm.pass(10);
    swarm.stage().crash(List.of("m1"));
    swarm.pass(40);

    assertEquals(Optional.empty(), swarm.stage().facts().leader());
    swarm.rejects(
        "m2",
        "swarm leave",
        "The only way to restore a swarm that has lost consensus is to reinitialize it with"
            + " `--force-new-cluster`.");
  }
}
