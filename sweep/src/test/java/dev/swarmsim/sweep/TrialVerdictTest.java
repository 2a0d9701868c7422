package dev.swarmsim.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.server.observed.ApiCall;
import dev.swarmsim.server.observed.ObjectName;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TrialVerdictTest {
  private static final SweepTrial TRIAL =
      new SweepTrial(SweepFault.KILL, new ApiCall("create", new ObjectName("secret", "a")), 0, 1);
  private static final RunOutcome PASSED = run(true, false);
  private static final RunOutcome FAILED = run(true, false, "job/b");

  private static RunOutcome run(boolean fired, boolean slow, String... missing) {
    return run(
        fired,
        slow,
        Stream.of(missing).map(name -> new Deviation(Deviation.Kind.MISSING, name, "")).toList());
  }

  private static RunOutcome run(boolean fired, boolean slow, List<Deviation> deviations) {
    return new RunOutcome(
        List.of(),
        deviations,
        fired,
        Optional.empty(),
        slow,
        true,
        false,
        List.of(),
        List.of(),
        Path.of("journal"));
  }

  private static TrialVerdict decide(RunOutcome first, RunOutcome later)
      throws InterruptedException {
    return TrialVerdict.decide(TRIAL, patient -> patient ? later : first);
  }

  @Test
  void failureCountsOnlyIfItOccursAgain() throws InterruptedException {
    assertTrue(decide(FAILED, FAILED).failed());
    assertTrue(decide(FAILED, PASSED).doubt().orElseThrow().contains("did not occur again"));
  }

  @Test
  void slowRepairPasses() throws InterruptedException {
    assertTrue(decide(FAILED, run(true, true)).passed());
  }

  @Test
  void faultThatNeverFiresIsNoPass() throws InterruptedException {
    assertTrue(
        decide(run(false, false), run(false, false)).doubt().orElseThrow().contains("never fired"));
    assertTrue(decide(run(false, false), PASSED).passed());
  }

  @Test
  void deviationBeforeTheFaultIsNoFailure() throws InterruptedException {
    RunOutcome early = run(false, false, "job/b");
    assertTrue(decide(early, early).doubt().orElseThrow().contains("not repeatable"));
  }

  @Test
  void similarFailuresAreOneFinding() {
    var findings =
        TrialVerdict.group(
            Stream.of(
                    run(true, false, "job/a", "job/b"),
                    FAILED,
                    run(true, false, "job/c"),
                    run(true, false, "service/c"))
                .map(run -> new TrialVerdict(TRIAL, run, Optional.empty())));
    assertEquals(List.of(3, 1), findings.stream().map(finding -> finding.trials().size()).toList());
    assertEquals(
        "Killed after its request to create secret/a, it ends without job/a, job/b.",
        findings.getFirst().sentence());
  }

  @Test
  void slownessDoesNotExcuseAJobThatRanTwice() throws InterruptedException {
    RunOutcome twice = run(true, false, List.of(new Deviation(Deviation.Kind.RERUN, "job/a", "")));
    assertFalse(decide(twice, run(true, true)).passed());
  }
}
