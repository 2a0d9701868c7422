package dev.swarmsim.simulator.swarm.world.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.swarm.world.Swarm;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Joining and leaving a swarm: SwarmKit's catalogue CA-01, CA-02, CA-04, API-03, API-04, API-12 and
 * API-14. Texts and times are a real swarm's.
 */
class MembershipTest {
  @Test
  void malformedTokenIsRejectedImmediately() {
    var swarm = Swarm.of("managers: 1, spare: 1");
    double asked = swarm.seconds();

    for (String token : List.of("nonsense", "SWMTKN-1-xxx-yyy")) {
      swarm.rejects("n1", "swarm join --token " + token + " m1:2377", "invalid join token");
    }

    assertEquals(asked, swarm.seconds(), 0.1);
  }

  @Test
  void wrongTokenIsRejectedOnlyAfterTenSeconds() {
    var swarm = Swarm.of("managers: 1, spare: 1");
    String token = token(swarm, "worker");
    String wrongSecret = token.substring(0, token.lastIndexOf('-')) + "-" + "0".repeat(25);
    String secret = token.substring(token.lastIndexOf('-'));
    String wrongDigest = "SWMTKN-1-" + "1".repeat(50) + secret;
    String necessary = "A valid join token is necessary to join this cluster";

    assertRejectedAfterTenSeconds(swarm, "swarm join m1", necessary);
    assertRejectedAfterTenSeconds(swarm, "swarm join --token " + wrongSecret + " m1", necessary);
    assertRejectedAfterTenSeconds(
        swarm,
        "swarm join --token " + wrongDigest + " m1:2377",
        "Error response from daemon: remote CA does not match fingerprint. Expected:"
            + " 2944b8970a9cfc7f3fa920aae5c0394bcc716825075075075075075075075075");
  }

  @Test
  void joiningWhereNoManagerListensIsRejectedOnlyAfterTenSeconds() {
    var swarm = Swarm.of("managers: 1, workers: 1, spare: 2");
    String join = "swarm join --token " + token(swarm, "worker");

    var resolved =
        Map.of(
            "w1:2377",
            "192.168.100.1:2377",
            "n2:2377",
            "192.168.200.2:2377",
            "m1:2378",
            "192.168.99.1:2378");
    for (String remote : List.of("w1:2377", "n2:2377", "m1:2378")) {
      assertRejectedAfterTenSeconds(
          swarm,
          join + " " + remote,
          "Error response from daemon: rpc error: code = Unavailable desc = connection error: desc"
              + " = \"transport: Error while dialing dial tcp "
              + resolved.get(remote)
              + ": connect: connection refused\"");
    }
    assertTrue(swarm.docker("n1", "info").contains(" Swarm: inactive\n"));
  }

  @Test
  void tokenDecidesTheRoleAndARotatedOneIsInvalid() {
    var swarm = Swarm.of("managers: 1, spare: 3");
    String worker = token(swarm, "worker");
    String manager = token(swarm, "manager");

    assertEquals(
        "This node joined a swarm as a worker.\n",
        swarm.docker("n1", "swarm join --token " + worker + " m1:2377"));
    assertEquals(
        "This node joined a swarm as a manager.\n",
        swarm.docker("n2", "swarm join --token " + manager + " m1:2377"));
    swarm.docker("m1", "swarm join-token --rotate worker");
    swarm.rejects(
        "n3",
        "swarm join --token " + worker + " m1:2377",
        "A valid join token is necessary to join this cluster");

    swarm.pass(10);
    assertEquals(3, swarm.docker("m1", "node ls -q").lines().count());
  }

  @Test
  void nodeThatLeavesAndComesBackIsAnotherNode() {
    var swarm = Swarm.of("managers: 1, workers: 1");
    swarm.pass(5);
    swarm.docker("w1", "swarm leave");

    swarm.docker("w1", "swarm join --token " + token(swarm, "worker") + " m1:2377");
    swarm.pass(2);

    assertEquals(2, linesOf(swarm, "w1"));
    swarm.rejects("m1", "node rm w1", "node w1 is ambiguous (2 matches found)");
    swarm.pass(20);
    assertTrue(swarm.docker("m1", "node ls").contains("Down"));
  }

  @Test
  void reinstalledManagerIsANewMemberBesideTheDeadOne() {
    Swarm.holds(
        "managers: 3",
        """
        steps:
          - {at: 12s, replace: m1}
          - {at: 72s, on: m3, docker: swarm join-token -q manager, as: TOKEN}
          - {at: 73s, on: m1, docker: swarm join --token $TOKEN m3, shows: as a manager}
          - {at: 100s, crash: m2}
          - {at: 150s, on: m3, docker: node ls, refused: does not have a leader}
        """);
  }

  @Test
  void forcedClusterKeepsTheLastWriteAfterAnOrderlyStop() {
    Swarm.holds("managers: 3", forceAfter("stop", "shows: last"));
  }

  @Test
  void forcedClusterDropsTheLastWriteAfterAPowerCut() {
    Swarm.holds("managers: 3", forceAfter("crash", "lacks: last"));
  }

  @Test
  void secondForceStillShutsOutTheManagersThatTheFirstRemoved() {
    Swarm.holds(
        "managers: 3",
        """
        settings: {snapshot-every: 2, entries-kept: 1} # so that the log no longer names them
        steps:
          - {at: 10s, stop: [m2, m3], for: 20s}
          - {at: 15s, on: m1, docker: swarm init --force-new-cluster}
          - {at: 20s, on: m1, docker: swarm init --force-new-cluster}
          - {at: 25s, on: m1, docker: node update --label-add kept=1 m1}
          - {at: 4m, on: m2, docker: node inspect m1, shows: kept}
        """);
  }

  @Test
  void secondRestoreOfOneBackupDrawsOtherIds() {
    Swarm.holds(
        "managers: 1",
        """
        steps:
          - {at: 10s, backup: m1}
          - {at: 20s, restore: m1}
          - {at: 30s, on: m1, docker: service create -d --name first nginx, as: ID}
          - {at: 40s, restore: m1}
          - {at: 50s, on: m1, docker: service create -d --name second nginx}
          - {at: 51s, on: m1, docker: service inspect $ID, exit: 1}
        """);
  }

  private static String forceAfter(String fault, String expectation) {
    return """
    steps:
      - {at: 10s, on: m1, docker: node update --label-add first=1 m1}
      - {at: 11s, on: m1, docker: node update --label-add last=1 m1}
      - {at: 15s, crash: [m2, m3]}
      - {at: 15s, %s: m1, for: 5s}
      - {at: 60s, on: m1, docker: swarm init --force-new-cluster}
      - {at: 90s, on: m1, docker: "node inspect -f {{.Spec.Labels}} m1", shows: first}
      - {at: 91s, on: m1, docker: "node inspect -f {{.Spec.Labels}} m1", %s}
    """
        .formatted(fault, expectation);
  }

  @Test
  void failedJoinOfTheRaftGroupStopsANodeThatWasNeverReady() {
    Swarm.holds(
        "managers: 3",
        """
        steps:
          - {at: 10s, crash: m3}
          - {at: 70s, on: m2, docker: node demote m3}
          - {at: 80s, stop: m1}
          - {at: 140s, restart: m3}
          - {at: 220s, restart: m1}
          - {at: 300s, on: m3, docker: info, shows: ["Swarm: error", "can't initialize raft node"]}
          - {at: 301s, kill: m3, for: 1s}
          - {at: 340s, on: m3, docker: info, shows: ["Swarm: active", "Is Manager: false"]}
        """);
  }

  @Test
  void promotedWorkerCallsAnotherManagerIfItsFirstIsGone() {
    Swarm.holds(
        "managers: 3, workers: 1",
        """
        steps:
          - {at: 10s, crash: m1}
          - {at: 60s, on: m2, docker: node promote w1}
          - {at: 180s, on: w1, docker: node ls, shows: Leader}
        """);
  }

  @Test
  void nodeThatIsRemovedByForceStopsItsTasks() {
    var swarm = Swarm.of("managers: 1, workers: 1");
    swarm.docker("m1", "service create --name web --mode global nginx");

    swarm.docker("m1", "node rm --force w1");
    swarm.pass(15);

    assertEquals("", swarm.docker("w1", "ps -q"));
  }

  @Test
  void readyNodeIsRemovedByForceOnlyAndDoesNotNotice() {
    var swarm = Swarm.of("managers: 1, workers: 1");
    swarm.pass(5);

    swarm.rejects("m1", "node rm w1", "is not down and can't be removed");
    swarm.docker("m1", "node rm --force w1");
    swarm.pass(18);

    assertTrue(swarm.docker("w1", "info").contains(" Swarm: active\n"));
    assertFalse(swarm.docker("m1", "node ls").contains("w1"));
    swarm.stage().crash(List.of("w1"));
    swarm.stage().restart(List.of("w1"));
    swarm.pass(30);
    assertTrue(swarm.docker("w1", "info").contains(" Swarm: pending\n"));
    assertFalse(swarm.docker("m1", "node ls").contains("w1"));
  }

  @Test
  void managerIsNeverRemovedEvenByForce() {
    var swarm = Swarm.of("managers: 3");

    for (String line : List.of("node rm m2", "node rm --force m2", "node rm --force m1")) {
      swarm.rejects(
          "m1",
          line,
          "is a cluster manager and is a member of the raft cluster. It must be demoted to worker"
              + " before removal");
    }
  }

  @Test
  void withOneOfThreeDownOnlyTheDeadOneMayBeDemoted() {
    var swarm = Swarm.of("managers: 3");
    swarm.pass(5);
    swarm.stage().crash(List.of("m3"));
    swarm.pass(10);

    swarm.rejects(
        "m1",
        "node demote m2",
        "rpc error: code = FailedPrecondition desc = can't remove member from the raft: this would"
            + " result in a loss of quorum");
    swarm.docker("m1", "node demote m3");
    swarm.pass(15);
    swarm.docker("m1", "node rm m3");

    assertEquals(2, swarm.docker("m1", "node ls -q").lines().count());
  }

  @Test
  void managerThatWasDemotedWhileItWasDownComesBackAsAWorker() {
    var swarm = Swarm.of("managers: 3");
    swarm.pass(5);
    swarm.stage().crash(List.of("m3"));
    swarm.pass(10);
    swarm.docker("m1", "node demote m3");
    swarm.pass(5);

    swarm.stage().restart(List.of("m3"));
    swarm.pass(20);

    assertTrue(swarm.docker("m3", "info").contains("Is Manager: false"));
    assertTrue(line(swarm, "m3").contains("Ready"));
  }

  @Test
  void lastManagerIsNotDemoted() {
    var swarm = Swarm.of("managers: 1, workers: 1");
    swarm.pass(5);

    swarm.rejects(
        "m1",
        "node demote m1",
        "rpc error: code = FailedPrecondition desc = attempting to demote the last manager of the"
            + " swarm");
  }

  @Test
  void managerLeaveHasThreeDifferentErrors() {
    var one = Swarm.of("managers: 1");
    one.rejects(
        "m1", "swarm leave", "Removing the last manager erases all current state of the swarm.");
    var two = Swarm.of("managers: 2");
    two.rejects(
        "m2",
        "swarm leave",
        "Removing this node leaves 1 managers out of 2. Without a Raft quorum your swarm will be"
            + " inaccessible.");
    var five = Swarm.of("managers: 5");
    five.pass(5);
    five.rejects(
        "m2", "swarm leave", "participating as a manager. The only way to restore a swarm");
    two.stage().crash(List.of("m1"));
    two.pass(40);
    two.rejects(
        "m2",
        "swarm leave",
        "participating as a manager. The only way to restore a swarm that has lost consensus is to"
            + " reinitialize it with `--force-new-cluster`.");
  }

  @Test
  void newRootRenewsAllCertificatesAndTokens() {
    var swarm = Swarm.of("managers: 2, workers: 2");
    swarm.pass(10);
    String before = swarm.docker("m1", "swarm ca");
    String token = token(swarm, "worker");

    String printed = swarm.docker("m1", "swarm ca --rotate");

    String after = swarm.docker("m2", "swarm ca");
    assertNotEquals(before, after);
    assertTrue(printed.endsWith(after), printed);
    assertNotEquals(token, token(swarm, "worker"));
    String info = swarm.docker("m1", "info");
    assertTrue(info.contains("   Force Rotate: 1\n"), info);
    assertTrue(info.contains("  Root Rotation In Progress: false\n"), info);
  }

  @Test
  void nodeThatIsDownHoldsUpTheNewRootUntilItIsRemoved() {
    var swarm = Swarm.of("managers: 1, workers: 2");
    swarm.pass(10);
    swarm.stage().crash(List.of("w2"));
    swarm.docker("m1", "swarm ca --rotate --detach");
    swarm.pass(60);
    assertTrue(swarm.docker("m1", "info").contains("Root Rotation In Progress: true"));

    swarm.docker("m1", "node rm w2");
    swarm.pass(4);

    assertTrue(swarm.docker("m1", "info").contains("Root Rotation In Progress: false"));
  }

  private static void assertRejectedAfterTenSeconds(Swarm swarm, String line, String text) {
    double asked = swarm.seconds();
    swarm.rejects("n1", line, text);
    assertEquals(10.0, swarm.seconds() - asked, 0.5, line);
  }

  private static String token(Swarm swarm, String role) {
    return swarm.docker("m1", "swarm join-token -q " + role).strip();
  }

  private static long linesOf(Swarm swarm, String node) {
    return swarm.docker("m1", "node ls").lines().filter(l -> l.contains(node)).count();
  }

  private static String line(Swarm swarm, String node) {
    return swarm.docker("m1", "node ls").lines().filter(l -> l.contains(node)).findFirst().get();
  }

  @Test
  void nodesJoinAtTheAdvertisedAddress() {
    var swarm = Swarm.of("managers: 1, spare: 2");

    String advice = swarm.docker("n1", "swarm init --advertise-addr 192.168.99.100");
    String join = advice.substring(advice.indexOf("swarm join ")).lines().findFirst().orElseThrow();

    assertTrue(join.endsWith(" 192.168.99.100:2377"), join);
    assertEquals(
        "192.168.99.100:2377\n",
        swarm.docker("n1", "info -f '{{range .Swarm.RemoteManagers}}{{.Addr}}{{end}}'"));
    assertEquals(
        "192.168.99.100:2377\n",
        swarm.docker("n1", "node inspect -f '{{.ManagerStatus.Addr}}' self"));
    assertEquals("This node joined a swarm as a worker.\n", swarm.docker("n2", join));
  }

  @Test
  void standaloneMachinesCanInitialiseASwarm() {
    Swarm.holds(
        "managers: 0, spare: 3",
        """
        steps:
          - {at: 5s, on: n1, docker: swarm init}
          - {at: 6s, on: n1, docker: swarm join-token -q manager, as: TOKEN}
          - {at: 7s, on: n2, docker: "swarm join --token $TOKEN n1:2377"}
          - {at: 8s, on: n3, docker: "swarm join --token $TOKEN n1:2377"}
          - {at: 30s, crash: leader}
          - {at: 60s, on: n2, docker: node ls, shows: Leader}
        """);
  }

  @Test
  void machineInANewSwarmHasANewIdAndTokens() {
    var swarm = Swarm.of("managers: 1, spare: 1");
    String first = swarm.docker("n1", "swarm init");
    swarm.docker("n1", "swarm leave --force");

    String second = swarm.docker("n1", "swarm init");

    List<String> firstLines = first.lines().toList();
    for (int line : new int[] {0, 4}) {
      assertNotEquals(firstLines.get(line), second.lines().toList().get(line));
    }
  }
}
