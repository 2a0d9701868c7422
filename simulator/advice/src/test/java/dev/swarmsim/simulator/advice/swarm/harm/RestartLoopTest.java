package dev.swarmsim.simulator.advice.swarm.harm;

import static dev.swarmsim.simulator.advice.swarm.harm.SwarmQuestions.brief;
import static dev.swarmsim.simulator.advice.swarm.harm.SwarmQuestions.plan;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.advice.maintenance.Attempt;
import dev.swarmsim.simulator.advice.maintenance.NodeSafety;
import dev.swarmsim.simulator.advice.swarm.maintenance.SwarmUpkeep;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.advice.swarm.rehearsal.TestSwarms;
import dev.swarmsim.simulator.advice.swarm.survive.LossModel;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The advice on a service whose tasks keep ending by themselves. */
class RestartLoopTest {
  private static final String SECOND_FAILS = "env | grep SLOT=2 && sleep 4 && exit 1; sleep 1d";

  /** Runs two replicas of a script on w1, for two minutes. */
  private static Rehearsal running(String script) {
    Rehearsal run =
        TestSwarms.after(
            "managers: 1, workers: 2",
            "network create -d overlay n",
            "service create -d --name s --replicas 2 --network n -e SLOT={{.Task.Slot}}"
                + " --constraint node.hostname==w1 busybox sh -c \""
                + script
                + "\"");
    run.pass(2 * TestSwarms.MINUTE_NANOS);
    assertTrue(run.state().isRestarting(run.state().services().getFirst()));
    return run;
  }

  private static Attempt drain(Rehearsal run, String node) {
    return new SwarmUpkeep().attempt(run, run.state().node(node), NodeSafety.Operation.DRAIN, 0);
  }

  @ParameterizedTest
  @CsvSource({SECOND_FAILS + ", replicas s", "sleep 2, replacement s", "exit 1, ''"})
  void lossOfTheOnlyNodeHarmsWhatStillWorked(String script, String harms) {
    SwarmState state = running(script).state();

    assertEquals(
        harms, brief(new LossModel(state).outcomes(List.of(state.node("w1"))).getFirst().harms()));
    assertEquals(harms, brief(drain(running(script), "w1").harms()));
    assertEquals(
        harms, brief(plan(running(script), "node update --availability drain w1").harms()));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2, 4, 6, 8})
  void otherNodeIsNotBlamedInAnyPhaseOfTheLoop(int seconds) {
    Rehearsal run = running(SECOND_FAILS);
    run.pass(seconds * TestSwarms.MINUTE_NANOS / 60);

    assertEquals(List.of(), drain(run, "w2").harms());
  }

  @Test
  void serviceThatHasRecoveredIsJudgedAgain() {
    Rehearsal run = running("ping -c1 the-db || exit 1; sleep 1d");
    run.type(List.of("service", "create", "-d", "--name=the-db", "--network=n", "nginx"));
    run.settle();

    assertFalse(run.state().isRestarting(run.state().services().getFirst()));
    assertEquals("replicas s", brief(drain(run, "w1").harms()));
  }

  @ParameterizedTest
  @CsvSource({"w1, true", "w2, false"})
  void drainNamesTheServiceThatItCannotJudge(String node, boolean named) {
    Attempt attempt = drain(running("exit 1"), node);

    assertEquals(
        named,
        attempt.findings().stream().anyMatch(one -> one.text().endsWith("keeps failing: s")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"service rm s", "service scale s=0"})
  void requestedEndOfPeriodicWorkIsNoHarm(String command) {
    assertEquals("", brief(plan(running("sleep 2"), command).harms()));
  }

  @ParameterizedTest
  @CsvSource({"--restart-delay 24h, replacement s", "--restart-condition on-failure, ''"})
  void completedTaskNeedsItsNodeOnlyIfItRunsAgain(String policy, String harms) {
    Rehearsal copy =
        SwarmQuestions.copy(
            SwarmQuestions.swarm(
                "service create -d --name s "
                    + policy
                    + " --constraint node.hostname==w1 busybox true"),
            "");

    assertEquals(harms, brief(drain(copy, "w1").harms()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "true | --mount-add src=other,dst=/backups | data-lost s",
        "false | --mount-add src=other,dst=/backups | data-lost s, progress s",
        "true | --constraint-rm node.hostname==w1 --constraint-add node.hostname==w2 | data-left s",
        "true | --label-add a=b | ''"
      })
  void dataIsJudgedBetweenTwoTasks(String command, String change, String harms) {
    String delay = command.equals("true") ? "24h" : "1m";
    Rehearsal run =
        TestSwarms.after(
            "managers: 1, workers: 2",
            "service create -d --name s --restart-delay "
                + delay
                + " --update-failure-action continue --mount src=kept,dst=/backups --constraint"
                + " node.hostname==w1 busybox "
                + command);

    assertEquals(harms, brief(plan(run, "service update -d " + change + " s").harms()));
  }
}
