package dev.swarmsim.cli.debug;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.command.WorldSimulator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands take the recorded session of an earlier release as a scenario. */
class SessionAsScenarioTest {
  private static final String SESSION = "src/test/resources/stored/6a13389/lesson-session";

  private final TestTerminal terminal = new TestTerminal(new WorldSimulator());

  @Test
  void sessionRunsAsItsSavedFileDoes(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("experiment.yaml");
    assertEquals(0, terminal.type("report", SESSION, "-o", file.toString()).exitCode());

    TestTerminal.CommandResult direct = terminal.type("run", SESSION);

    assertEquals(0, direct.exitCode(), direct.out() + direct.err());
    assertEquals(direct.out(), terminal.type("run", file.toString()).out());
    assertTrue(Files.readString(file).contains("docker: "));
  }

  @Test
  void shrinkTakesASession() {
    TestTerminal.CommandResult result = terminal.type("shrink", SESSION);

    assertTrue((result.out() + result.err()).contains("nothing to shrink"), result.err());
  }
}
