package dev.swarmsim.simulator.run.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.machine.CommandClient.Result;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.stream.Collectors;

/** The terminal of m1, in a swarm that also has the worker w1. */
final class TerminalSession {
  private final WorldStage stage;

  TerminalSession() throws ScenarioException {
    String scenario = "{scenario: 1, name: s, cluster: {managers: 1, workers: 1}}";
    stage = WorldStage.open(ScenarioRunner.reader().read("s", scenario), RunOptions.DEFAULT, 0);
  }

  /** Returns a line that has ended. */
  TerminalLine type(String text) {
    TerminalLine line = stage.commands().type("m1", text, TerminalLine.Listener.NONE);
    assertTrue(stage.await(line.result(), 600_000_000_000L), text);
    return line;
  }

  /** Runs a text in which every command must succeed, and returns its standard output. */
  String out(String text) {
    Result result = type("set -e\n" + text).result().join();
    assertEquals(0, result.exitCode(), result.output());
    return result.stdout();
  }

  /** Returns all that the page shows for a line. */
  static String shown(TerminalLine line) {
    return line.output().stream().map(TerminalLine.Part::text).collect(Collectors.joining());
  }
}
