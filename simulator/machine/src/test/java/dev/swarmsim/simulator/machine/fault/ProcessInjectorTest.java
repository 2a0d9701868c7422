package dev.swarmsim.simulator.machine.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.machine.FaultEffect;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.InfrastructurePlan;
import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

@ParameterizedClass
@CsvSource({"NETTY, 1", "DIRECT, 1", "NETTY, 2"})
class ProcessInjectorTest {
  private static final List<String> M2 = List.of("m2");
  private static final Optional<String> API = Optional.of("api");

  private final Infrastructure machines;
  private final EchoSoftware software;
  private final Injectors faults;

  /** Starts two machines, whose programs are connected to their peers. */
  ProcessInjectorTest(NetworkModel.Wire wire, long seed) throws ScenarioException {
    String text =
        "{scenario: 1, name: echo, seed: %d, cluster: {managers: 2, workers: 0}, network: {wire: %s}}"
            .formatted(seed, wire.name().toLowerCase(Locale.ROOT));
    machines =
        new Infrastructure(
            InfrastructurePlan.of(
                ScenarioReader.ofSyntax(OrchestratorProfile.SWARM).read("echo.yaml", text)));
    software = new EchoSoftware(machines);
    faults = new Injectors(machines);
    machines.install(software);
    machines.boot();
    run();
    sendToBoth(0);
    run();
  }

  @Test
  void killedProcessLosesItsConnectionsAndTheOtherKeepsThem() {
    Injection kill = faults.processes().kill(M2, API);
    software.send("m1", "m2", "store", 1);

    assertEquals(Set.of("m2 api ends", "m1 api lost m2:6443", "m2 store received 1"), run());
    assertEquals(List.of(new FaultEffect.Killed("m2", "api")), kill.effects());
  }

  @Test
  void restartStartsOnlyTheKilledProgram() {
    faults.processes().kill(M2, API);
    run();
    faults.restart(M2);

    assertEquals(Set.of("m2 api starts AFTER_KILL"), run());
    software.send("m2", "m1", "api", 1);
    assertEquals(Set.of("m1 api received 1"), run());
  }

  @Test
  void pausedProcessReceivesItsMessagesWhenItResumes() {
    Injection pause = faults.processes().pause(M2, API);
    assertEquals(List.of(), pause.effects());
    sendToBoth(1);

    assertEquals(Set.of("m2 store received 1"), run());
    assertInstanceOf(FaultEffect.Paused.class, pause.effects().getFirst());
    faults.processes().resume(M2, API);
    assertEquals(Set.of("m2 api received 1"), run());
  }

  @Test
  void faultWithoutAProgramHitsAllProcesses() {
    Injection kill = faults.processes().kill(M2, Optional.empty());

    assertEquals(
        List.of(new FaultEffect.Killed("m2", "store"), new FaultEffect.Killed("m2", "api")),
        kill.effects());
    assertTrue(machines.machine("m2").powered());
    assertFalse(machines.machine("m2").hasProcess());
  }

  @Test
  void powerOffEndsAllProcessesWithoutNoticeToTheirPeers() {
    machines.endProcesses("m2");
    machines.powerOff("m2");
    sendToBoth(1);

    assertEquals(Set.of("m2 store ends", "m2 api ends"), run());
    faults.restart(M2);
    assertTrue(
        run()
            .containsAll(
                Set.of("m2 store starts AFTER_POWER_LOSS", "m2 api starts AFTER_POWER_LOSS")));
  }

  @Test
  void faultMissesAProcessThatDoesNotRun() {
    faults.processes().kill(M2, API);

    Injection again = faults.processes().kill(M2, API);
    Injection both = faults.processes().kill(List.of("m1", "m2"), API);

    assertTrue(again.missed());
    assertEquals(List.of(new Injection.Miss("m2", "no api runs on m2")), again.misses());
    assertFalse(both.missed());
    assertEquals(again.misses(), both.misses());
  }

  private void sendToBoth(long number) {
    software.send("m1", "m2", "store", number);
    software.send("m1", "m2", "api", number);
  }

  /** Runs for 100 ms, and returns the events since the last call. */
  private Set<String> run() {
    long end = machines.nowNanos() + TimeUnit.MILLISECONDS.toNanos(100);
    while (machines.queue().nextNanos() <= end) {
      machines.queue().step();
    }
    machines.queue().advanceTo(end);
    Set<String> events = Set.copyOf(software.events);
    software.events.clear();
    return events;
  }
}
