package dev.swarmsim.cli.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class WordWrapTest {
  @Test
  void wordLongerThanALineStaysWhole() {
    assertEquals(List.of("a", "longer-word", "b"), WordWrap.wrap("a longer-word b", 4, 0));
  }

  @Test
  void indentedLineKeepsItsIndent() {
    assertEquals(List.of("   one", "     two"), WordWrap.wrap("   one two", 8, 5));
  }

  @Test
  void commandIsBrokenBeforeOptionsAndNeverInsideAnArgument() {
    assertEquals(
        List.of("$ docker ps \\", "    --format 'table a b' -a"),
        WordWrap.wrapCommand("$ docker ps --format 'table a b' -a", 27, 4));
  }
}
