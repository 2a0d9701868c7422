package dev.swarmsim.simulator.container;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.simulator.container.CommandModel.End;
import dev.swarmsim.simulator.container.shell.Printed;
import dev.swarmsim.simulator.container.shell.ProcessContext;
import dev.swarmsim.simulator.container.shell.ProgramRule;
import dev.swarmsim.simulator.container.utility.Utilities;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class CommandModelTest {
  private static final long SECOND = 1_000_000_000L;
  private static final ProcessContext ALONE =
      new ProcessContext("", Map.of(), Map.of(), Utilities.ANY_IMAGE);

  @Test
  void sleepExitsWithZeroAfterItsDuration() {
    assertEquals(end(5 * SECOND, 0), CommandModel.of(List.of("sleep", "5")).end());
    assertEquals(end(300 * SECOND, 0), CommandModel.of(List.of("sleep", "5m")).end());
    assertEquals(end(SECOND / 2, 0), CommandModel.of(List.of("sleep", "0.5")).end());
    assertEquals(end(90 * SECOND, 0), CommandModel.of(List.of("sleep", "1m", "30s")).end());
    assertEquals(Optional.empty(), CommandModel.of(List.of("sleep", "infinity")).end());
  }

  @Test
  void trueFalseAndExitEndImmediately() {
    assertEquals(end(0, 0), CommandModel.of(List.of("true")).end());
    assertEquals(end(0, 1), CommandModel.of(List.of("false")).end());
    assertEquals(end(0, 3), CommandModel.of(List.of("exit", "3")).end());
  }

  @Test
  void envRunsAProgramWithMoreVariables() {
    var script =
        CommandModel.of(List.of("sh", "-c", "env X=1 printenv X; env X=2 sleep 1; exit 3$X"));

    assertEquals(end(0, 0), CommandModel.of(List.of("env", "X=1", "true")).end());
    assertEquals(end(SECOND, 3), script.end());
    assertEquals(1, script.prints(SECOND).size());
  }

  @Test
  void scriptRunsItsCommandsInTurn() {
    assertEquals(end(3 * SECOND, 2), CommandModel.of(List.of("sh", "-c", "sleep 3; exit 2")).end());
    assertEquals(end(0, 1), CommandModel.of(List.of("/bin/sh", "-c", "exit 1")).end());
    assertEquals(end(0, 1), CommandModel.of(List.of("sh", "-c", "false && sleep 9")).end());
    assertEquals(end(0, 7), CommandModel.of(List.of("bash", "-c", "false || exit 7")).end());
    assertEquals(
        end(SECOND, 0), CommandModel.of(List.of("sh", "-c", "exec sleep 1; exit 4")).end());
  }

  @Test
  void echoPrintsWhenItsTurnComes() {
    var meaning = CommandModel.of(List.of("sh", "-c", "sleep 1; echo 'a; b'; sleep 1; echo c"));

    assertEquals(
        List.of(new Printed(SECOND, "a; b", false), new Printed(2 * SECOND, "c", false)),
        meaning.prints(10 * SECOND));
    assertEquals(end(2 * SECOND, 0), meaning.end());
  }

  @Test
  void readWithoutInputGetsEndOfFileImmediately() {
    assertEquals(end(0, 0), CommandModel.of(List.of("cat")).end());
    assertEquals(end(0, 0), CommandModel.of(List.of("sh")).end());
    assertEquals(end(0, 1), CommandModel.of(List.of("sh", "-c", "read line")).end());
  }

  @Test
  void unknownCommandKeepsRunning() {
    assertEquals(Optional.empty(), CommandModel.of(List.of("nginx", "-g", "daemon off;")).end());
    assertEquals(Optional.empty(), CommandModel.of(List.of("sh", "-c", "sleep 1; ./server")).end());
    assertEquals(Optional.empty(), CommandModel.of(List.of("sh", "-c", "echo 'open")).end());
  }

  @Test
  void processWithoutHandlersIgnoresSigtermUnlessThereIsAnInit() {
    var sleep = ContainerSpec.newBuilder().addArgs("sleep").addArgs("1000");

    assertTrue(CommandModel.of(sleep.build(), ALONE, ProgramRule.DEFAULT).ignoresSigterm());
    assertFalse(
        CommandModel.of(sleep.setInit(true).build(), ALONE, ProgramRule.DEFAULT).ignoresSigterm());
    assertFalse(CommandModel.of(List.of("nginx")).ignoresSigterm());
  }

  private static Optional<End> end(long afterNanos, int code) {
    return Optional.of(new End(afterNanos, code));
  }
}
