package dev.swarmsim.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.cli.FakeSimulator;
import dev.swarmsim.cli.TestTerminal;
import org.junit.jupiter.api.Test;

class ColoursTest {
  @Test
  void terminalGetsColours() {
    assertColours(true, shell().inTerminal());
  }

  @Test
  void pipeGetsNoColours() {
    assertColours(false, shell());
  }

  @Test
  void dumbTerminalGetsNoColours() {
    assertColours(false, shell().inTerminal().with("TERM", "dumb"));
  }

  @Test
  void noColorVariableDisablesColours() {
    assertColours(false, shell().inTerminal().with("NO_COLOR", "1"));
  }

  @Test
  void emptyNoColorVariableIsIgnored() {
    assertColours(true, shell().inTerminal().with("NO_COLOR", ""));
  }

  @Test
  void forceVariableEnablesColoursInAPipe() {
    assertColours(true, shell().with("CLICOLOR_FORCE", "1"));
  }

  @Test
  void optionOverridesTheEnvironment() {
    assertColours(true, shell().with("NO_COLOR", "1"), "--color=always");
    assertColours(false, shell().inTerminal(), "--color=never");
    assertColours(false, shell().inTerminal(), "--colour", "NEVER");
  }

  private static TestTerminal shell() {
    return new TestTerminal(FakeSimulator.held(FakeSimulator.HELD));
  }

  private static void assertColours(boolean expected, TestTerminal shell, String... options) {
    String[] line = new String[options.length + 2];
    line[0] = "run";
    line[1] = TestTerminal.ONE;
    System.arraycopy(options, 0, line, 2, options.length);

    assertEquals(expected, shell.type(line).out().contains("\u001b["));
  }
}
