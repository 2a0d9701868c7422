package dev.swarmsim.testkit;

import static dev.swarmsim.testkit.Failures.assertContains;
import static dev.swarmsim.testkit.Failures.assertReproduces;
import static dev.swarmsim.testkit.Failures.message;
import static dev.swarmsim.testkit.StandardError.warnings;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.LinkFault;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.Target;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class AlwaysUnderTest {
  private final SimulatedSwarm swarm = SimulatedSwarm.of(3, 1).start();

  private static Action crash(String node) {
    return new NodeFault.Crash(new Target.Node(node), NodeFault.Losing.UNSYNCED);
  }

  private static FaultTimeline blink(String node) {
    return FaultTimeline.of(ofMillis(1234), crash(node), ofMillis(1));
  }

  private static FaultSchedule schedule(String node) {
    return new FaultSchedule(List.of(new FaultSchedule.Fault(ZERO, crash(node), ofSeconds(5))));
  }

  @Test
  void violationOfOneMillisecondFails() {
    assertReproduces(message(() -> swarm.alwaysUnder(blink("w1"), "up(w1)")));
  }

  @Test
  void violationOnKubernetesFails() {
    SimulatedKubernetes cluster = SimulatedKubernetes.of(1, 1).start();
    cluster.kubectl("create deployment web --image nginx");
    cluster.eventually(ofSeconds(60), "running(web) == 1");

    assertReproduces(message(() -> cluster.alwaysUnder(schedule("w1"), "running(web) == 1")));
  }

  @Test
  @Tag("slow")
  void onlyOverlappingCrashesTakeTheQuorum() {
    FaultTimeline first = FaultTimeline.of(ZERO, crash("m2"), ofSeconds(10));
    FaultTimeline apart = first.and(ofSeconds(40), crash("m3"), ofSeconds(10));
    FaultTimeline overlapping = first.and(ofSeconds(5), crash("m3"), ofSeconds(10));

    swarm.alwaysUnder(apart, "writable");
    assertReproduces(message(() -> swarm.alwaysUnder(overlapping, "writable")));
  }

  @Test
  void conditionIsWatchedAfterTheLastFault() {
    swarm.alwaysUnder(blink("w1"), ZERO, "time < 50s");

    assertContains(
        "condition not met", message(() -> swarm.alwaysUnder(blink("w1"), "time < 50s")));
  }

  @Test
  void conditionMustHoldAtTheStart() {
    assertContains(
        "before the first fault", message(() -> swarm.alwaysUnder(blink("w1"), "not up(w1)")));
  }

  @Test
  void nameThatNeverExistedFails() {
    SimulatedKubernetes cluster = SimulatedKubernetes.of(1, 1).start();

    assertContains("never was", message(() -> swarm.alwaysUnder(blink("w1"), "running(wbe) <= 2")));
    assertContains(
        "never was", message(() -> cluster.alwaysUnder(blink("w1"), "running(wbe) <= 2")));
  }

  @Test
  void faultThatCannotBeInjectedFails() {
    swarm.inject("{crash: w1}");

    assertContains("w1 is already off", message(() -> swarm.alwaysUnder(blink("w1"), "writable")));
    assertContains("could not be injected", message(() -> swarm.inject(blink("w9"))));
  }

  @Test
  void faultsWithoutAnEffectFail() {
    var isolateAll = new LinkFault.Isolate(Target.Group.ALL, Action.Direction.BOTH);
    FaultTimeline cutsNoLink = FaultTimeline.of(ZERO, isolateAll, ofSeconds(30));

    assertContains(
        "no fault had an effect", message(() -> swarm.alwaysUnder(cutsNoLink, "writable")));
    assertContains(
        "no fault had an effect",
        message(() -> swarm.alwaysUnder(new FaultSchedule(List.of()), "writable")));
  }

  @Test
  void alwaysSeesAViolationOfOneMillisecond() {
    swarm.inject("{crash: w1, for: 10ms}").inject("{crash: m3, for: 11ms}");

    assertReproduces(message(() -> swarm.always(ofSeconds(1), "up(m3) or not up(w1)")));
  }

  @Test
  void alwaysAfterAScheduleSuggestsAlwaysUnder() {
    assertContains(
        "use alwaysUnder",
        warnings(() -> swarm.inject(schedule("w1")).heal().always(ofSeconds(1), "up(w1)")));
  }

  @Test
  void skippedFaultOfAScheduleGetsAWarning() {
    assertContains("a fault was skipped", warnings(() -> swarm.inject(schedule("w9"))));
  }

  @Test
  void otherFormsFailForANameThatNeverExisted() {
    assertUntested("\"a\"", () -> swarm.always(ofSeconds(1), "running(a) == 0"));
    assertUntested("\"b\"", () -> swarm.eventually(ofSeconds(1), "running(b) == 0"));
    assertUntested("\"c\"", () -> swarm.expect("running(c) == 0"));
    assertContains(
        "\"d\"", warnings(() -> swarm.mayBeUntested(() -> swarm.expect("running(d) == 0"))));
  }

  @Test
  void expectationAfterAFaultThatMissedFails() {
    assertUntested(
        "did not happen", () -> swarm.inject("{die: wbe}").settles(ofSeconds(5), "writable"));
  }

  @Test
  void expectationAfterACrashPointThatWasNotReachedFails() {
    swarm.inject("{crash-at: m1, point: before-sync, nth: 5000}").runFor(ofSeconds(5));

    assertUntested("has had no effect", () -> swarm.expect("writable"));
    swarm.inject("{kill: w1, for: 1s}").runFor(ofSeconds(5));
    swarm.inject("{crash-at: m1, point: before-sync, nth: 6000}").expect("writable");
    assertUntested("has had no effect", () -> swarm.eventually(ofSeconds(5), "writable"));
    assertUntested("has had no effect", () -> swarm.always(ofSeconds(5), "writable"));
    assertUntested("has had no effect", () -> swarm.expect("writable"));
  }

  @Test
  void expectationAfterAHarmlessFaultWarns() {
    swarm.inject("{nfs: down}").runFor(ofSeconds(5));

    assertContains("has had no effect", warnings(() -> swarm.expect("writable")));
  }

  private static void assertUntested(String why, Executable test) {
    String message = assertThrows(AssertionError.class, test).getMessage();
    assertContains("not checked: ", message);
    assertContains(why, message);
  }

  @Test
  void removedServiceGetsNoWarning() {
    swarm.docker("service create --name web nginx");
    swarm.docker("service rm web");

    assertEquals("", warnings(() -> swarm.eventually(ofSeconds(60), "running(web) == 0")));
  }

  @Test
  @Tag("slow")
  void servedClusterFailsOnlyForANameThatNeverExisted() {
    try (ServedCluster served = SimulatedSwarm.of(1, 0).serve()) {
      served.docker("service create --detach --name web nginx");

      assertEquals("", warnings(() -> served.eventually(ofSeconds(60), "running(web) == 1")));
      assertUntested("\"a\"", () -> served.expect("running(a) == 0"));
      assertUntested("\"b\"", () -> served.await(ofSeconds(60), "running(b) == 0"));
    }
  }

  @Test
  void orderlyStopLastsUntilItsContainersHaveUsedTheirGracePeriod() {
    var reboot =
        FaultTimeline.of(
            Duration.ZERO, new NodeFault.Shutdown(new Target.Node("w1")), Duration.ofSeconds(1));
    SimulatedSwarm swarm = SimulatedSwarm.of(1, 1).start();
    swarm.docker(
        "service create --name web --mode global --stop-grace-period 90s alpine sleep 9999");
    swarm.inject(reboot).expect("up(w1)").runFor(Duration.ofMinutes(1));
    Failures.assertReproduces(
        Failures.message(() -> swarm.alwaysUnder(reboot, "running(web on w1) == 1")));
  }
}
