package dev.swarmsim.simulator.scenario.commandline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;

class DockerCommandLineTest {
  @Test
  void commandStartsAfterLeadingAssignments() {
    assertEquals(0, DockerCommandLine.commandStart("run -e A=1 nginx"));
    assertEquals(12, DockerCommandLine.commandStart("A=1 B='x y' ps"));
    assertEquals(4, DockerCommandLine.commandStart("A=1 'ps"));
  }

  @Test
  void blanksSeparateWords() {
    assertEquals(List.of("service", "ls", "-q"), DockerCommandLine.parse("  service\tls   -q "));
  }

  @Test
  void quotesGroupWords() {
    assertEquals(
        List.of("--format", "{{.ID}} {{.Name}}", "it's", "a\\b"),
        DockerCommandLine.parse("--format '{{.ID}} {{.Name}}' \"it's\" 'a\\b'"));
  }

  @Test
  void quotesJoinAdjacentText() {
    assertEquals(List.of("a=b c", ""), DockerCommandLine.parse("a='b c' ''"));
  }

  @Test
  void backslashEscapesTheNextCharacter() {
    assertEquals(
        List.of("a b", "$x", "\"", "\\n"), DockerCommandLine.parse("a\\ b $x \"\\\"\" \"\\n\""));
  }

  @Test
  void unclosedQuoteIsRejected() {
    var error =
        assertThrows(
            IllegalArgumentException.class, () -> DockerCommandLine.parse("service ls 'web"));

    assertEquals("the quote ' at column 12 is never closed: service ls 'web", error.getMessage());
  }

  @Test
  void backslashAtTheEndIsRejected() {
    assertThrows(IllegalArgumentException.class, () -> DockerCommandLine.parse("service \\"));
  }
}
