package dev.swarmsim.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.sweep.Supervisor.Mode;
import dev.swarmsim.sweep.Supervisor.State;
import dev.swarmsim.sweep.Waiting.ClusterState;
import dev.swarmsim.sweep.Waiting.Timeout;
import dev.swarmsim.sweep.Waiting.Write;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** The patience is 3 s, which is 30 ticks, and the timeout is 60 s. */
class WaitingTest {
  private static final long SECOND = 1_000_000_000;
  private static final ClusterState IDLE = new ClusterState(false, false, false);
  private static final ClusterState WORKING = new ClusterState(true, false, false);

  private Waiting waiting;
  private ClusterState cluster = IDLE;
  private boolean busy;

  private void prepare(Mode mode) {
    waiting = new Waiting(mode, 3 * SECOND, 60 * SECOND, true);
    waiting.phaseBegan(0, false);
  }

  private void start(Mode mode) {
    prepare(mode);
    waiting.programStarted(0);
  }

  private Optional<Timeout> tick(long second, State program, Write write, boolean changed) {
    waiting.clusterAdvanced(waiting.beginTick(second * SECOND, program, busy, cluster));
    return waiting.endTick(second * SECOND, write, changed, cluster);
  }

  private Optional<Timeout> changeAt(long second, State program, Write write) {
    return tick(second, program, write, true);
  }

  /** Returns the number of ticks from a change until the condition holds; at most 1,000. */
  private int ticksUntil(BooleanSupplier condition) {
    changeAt(0, State.CONNECTED, Write.ACCEPTED);
    int ticks = 0;
    for (; ticks < 1_000 && !condition.getAsBoolean(); ticks++) {
      tick(0, State.CONNECTED, Write.NONE, false);
    }
    return ticks;
  }

  @Test
  void timeToConnectBeginsWhenTheProgramStarts() {
    prepare(Mode.UNKNOWN);
    assertEquals(Optional.empty(), changeAt(500, State.STOPPED, Write.NONE));
    waiting.programStarted(600 * SECOND);

    assertEquals(Optional.empty(), changeAt(660, State.STARTING, Write.NONE));
    assertEquals(Optional.of(Timeout.CONNECTION), changeAt(661, State.STARTING, Write.NONE));
  }

  @Test
  void timeToRestBeginsWhenTheProgramConnects() {
    start(Mode.CONTROLLER);
    changeAt(50, State.CONNECTED, Write.ACCEPTED);

    assertEquals(Optional.empty(), changeAt(110, State.CONNECTED, Write.ACCEPTED));
    assertEquals(
        Optional.of(Timeout.REST_OF_PROGRAM), changeAt(111, State.CONNECTED, Write.ACCEPTED));
  }

  @Test
  void repeatedWriteIsRestlessOnceItChangesSomething() {
    start(Mode.CONTROLLER);
    changeAt(0, State.CONNECTED, Write.ACCEPTED);

    assertEquals(Optional.empty(), tick(61, State.CONNECTED, Write.SENT, false));
    assertEquals(Optional.of(Timeout.REST_OF_PROGRAM), changeAt(62, State.CONNECTED, Write.NONE));
  }

  @Test
  void faultRenewsTheTimeToRest() {
    start(Mode.CONTROLLER);
    changeAt(0, State.CONNECTED, Write.ACCEPTED);
    waiting.faultFired(50 * SECOND);

    assertEquals(Optional.empty(), changeAt(110, State.CONNECTED, Write.ACCEPTED));
  }

  @Test
  void clusterGetsItsVirtualTimeOnASlowMachine() {
    start(Mode.CONTROLLER);
    changeAt(0, State.CONNECTED, Write.ACCEPTED);

    assertEquals(Optional.empty(), changeAt(900, State.CONNECTED, Write.NONE));
    waiting.clusterAdvanced(360 * SECOND);
    assertEquals(Optional.of(Timeout.REST_OF_CLUSTER), changeAt(901, State.CONNECTED, Write.NONE));
  }

  @Test
  void scriptHasTheWholeTimeoutAtEachStart() {
    start(Mode.SCRIPT);
    waiting.programStarted(50 * SECOND);

    assertEquals(Optional.empty(), changeAt(110, State.CONNECTED, Write.ACCEPTED));
    assertEquals(Optional.of(Timeout.END_OF_SCRIPT), changeAt(111, State.CONNECTED, Write.NONE));
  }

  @Test
  void runningScriptIsNeverQuiet() {
    start(Mode.SCRIPT);

    assertEquals(
        1_000,
        ticksUntil(() ->
            waiting.isQuietInCleanRun(true) || waiting.isQuietInTrial(() -> false, true, false)));
  }

  @Test
  void programThatComputesOrHasNoWatchGetsMoreTime() {
    start(Mode.UNKNOWN);

    assertEquals(30, ticksUntil(() -> waiting.isQuietInCleanRun(true)));
    assertEquals(90, ticksUntil(() -> waiting.isQuietInCleanRun(false)));
    busy = true;
    assertEquals(120, ticksUntil(() -> waiting.isQuietInCleanRun(true)));
  }

  @Test
  void trialWaitsOnlyWhereSomethingCanStillHappen() {
    start(Mode.CONTROLLER);

    assertEquals(2, ticksUntil(() -> waiting.isQuietInTrial(() -> false, true, false)));
    assertEquals(10, ticksUntil(() -> waiting.isQuietInTrial(() -> false, true, true)));
    assertEquals(30, ticksUntil(() -> waiting.isQuietInTrial(() -> false, false, false)));
    assertEquals(90, ticksUntil(() -> waiting.isQuietInTrial(() -> true, true, false)));
    waiting.faultFired(0);
    assertEquals(30, ticksUntil(() -> waiting.isQuietInTrial(() -> false, true, false)));
  }

  @Test
  void outageDoesNotCountAsQuiet() {
    start(Mode.CONTROLLER);
    cluster = new ClusterState(false, true, false);

    assertEquals(1_000, ticksUntil(() -> waiting.isQuietInCleanRun(true)));
  }

  @Test
  void lagEndsEvenIfItKeepsTheProgramWriting() {
    start(Mode.CONTROLLER);
    cluster = new ClusterState(false, false, true);
    for (int i = 0; i < 30; i++) {
      assertFalse(waiting.releasesWatch(false, () -> true));
      changeAt(0, State.CONNECTED, Write.ACCEPTED);
    }

    assertTrue(waiting.releasesWatch(false, () -> true));
  }

  @Test
  void phaseWithAFaultyStepWaitsForLateEffects() {
    start(Mode.CONTROLLER);
    assertEquals(0, waiting.nextSkipNanos(-SECOND, true, WORKING));
    waiting.stepBegan(true);

    waiting.clusterAdvanced(359 * SECOND);
    assertEquals(20 * SECOND, waiting.nextSkipNanos(-SECOND, true, IDLE));
    waiting.clusterAdvanced(SECOND);
    assertEquals(0, waiting.nextSkipNanos(-SECOND, true, WORKING));
  }

  @Test
  void programThatHasNotResumedIsNeverQuiet() {
    start(Mode.CONTROLLER);
    cluster = new ClusterState(false, false, true);
    for (int i = 0; i < 200; i++) {
      assertEquals(Optional.empty(), tick(60, State.RESUMING, Write.NONE, false));
    }

    assertFalse(waiting.isQuietInTrial(() -> false, true, true));
    assertFalse(waiting.hasLaggedEnough(false));
    assertEquals(Optional.of(Timeout.RESUMPTION), tick(61, State.RESUMING, Write.NONE, false));
  }
}
