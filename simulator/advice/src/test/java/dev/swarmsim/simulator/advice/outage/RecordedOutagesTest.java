package dev.swarmsim.simulator.advice.outage;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.runner.verdict.ScenarioRun;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Replays outages of a kubeadm cluster with the kubelets of Kubernetes 1.34.3. Each has its events
 * and an import from before it; that of {@code cut-cable} is from after it.
 */
@Tag("slow")
class RecordedOutagesTest {
  private static String imported(String name) throws IOException {
    return Replays.imported(
        Replays.recorded("kubelets/" + name + ".json.gz"),
        Replays.cluster(Replays.recorded("kubelets/" + name + ".cluster.gz")),
        Optional.of(
            Instant.parse(
                name.equals("cut-cable") ? "2027-01-03T00:47:19Z" : "2027-01-03T00:00:00Z")),
        Optional.empty());
  }

  /**
   * The real seconds are those in the workload's status, and for a crash 50 more, until it was
   * noticed.
   */
  @ParameterizedTest
  @CsvSource({
    "probe-path, readiness fails, shop/web, 94",
    "recreate-crash, main=shop:1.2, shop/billing none, 101",
    "hung-kubelet, kill: w2, shop/db, 48",
    "cpu-typo, cpu, shop/cart, 90",
    "cut-cable, isolate: w1, shop/search, 308",
    "memory-leak, main=shop:1.4, shop/api, 86",
    "statefulset-unready, readiness fails, shop/db, 104",
    "daemonset-liveness, liveness fails, monitoring/log-agent, 72",
    "missing-config, configMapKeyRef, shop/search, 0",
    "spot-reclaimed, crash: w2, shop/web, 124"
  })
  void replayHasTheRealCauseAndDowntime(
      String name, String cause, String workload, long realSeconds) throws IOException {
    String scenario = imported(name);

    Replays.assertContains(cause, Replays.steps(scenario).getFirst());
    Replays.assertVerdict("passed", scenario);
    long seconds =
        Replays.downtime(ScenarioRun.open(Replays.parse(scenario), RunOptions.DEFAULT))
            .getOrDefault(workload, 0L);
    // The beginning and the end may each be off by the period of a heartbeat or probe.
    assertTrue(Math.abs(realSeconds - seconds) <= 20, seconds + "s");
  }

  @ParameterizedTest
  @CsvSource({
    "runtime-down, undecided, itself reported",
    "blocked-drain, failed, shop/search: Killing"
  })
  void outageWhoseCauseIsNotReplayedDoesNotPass(String name, String verdict, String why)
      throws IOException {
    Replays.assertContains(why, Replays.assertVerdict(verdict, imported(name)));
  }

  @ParameterizedTest
  @CsvSource({
    "recreate-crash, 'shop:1.2: ', 'shop:9: ', undecided",
    "recreate-crash, '{at: 1m,', '{at: 9s, die: web}\n  - {at: 1m,', undecided",
    "hung-kubelet, 'kill: w2, process: kubelet', crash: w2, failed",
    "probe-path, rollout undo, get, failed",
    "hung-kubelet, kill: w2, 'kill: [w1, w2]', undecided"
  })
  void anotherOutageDoesNotPass(String name, String right, String wrong, String verdict)
      throws IOException {
    Replays.assertVerdict(verdict, imported(name).replace(right, wrong));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "spot-reclaimed | rollout restart deploy/web | ready(web) >= 3 | a plain restart",
        "recreate-crash | rollout pause deploy/billing | ready(billing) >= 1 | it pauses",
        "recreate-crash | scale deploy/billing --replicas=0 | ready(billing) == replicas(billing) |"
            + " without replicas"
      })
  void remedyThatMendsNothingIsUndecided(String name, String remedy, String goal, String why)
      throws IOException {
    String scenario =
        imported(name)
            .replace(
                "\nsteps:", "\nsteps:\n  - {at: 5s, id: remedy, kubectl: " + remedy + " -n shop}")
            .replace("\nexpect:", "\nexpect:\n  always: [{from: 1m, that: " + goal + "}]");

    Replays.assertContains(why, Replays.assertVerdict("undecided", scenario));
  }
}
