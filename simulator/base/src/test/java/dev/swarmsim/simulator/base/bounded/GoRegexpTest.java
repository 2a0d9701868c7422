package dev.swarmsim.simulator.base.bounded;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GoRegexpTest {
  @Test
  void patternThatWouldBacktrackEnds() {
    assertFalse(GoRegexp.compile("(.*a){25}b").orElseThrow().occursIn("a".repeat(60)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "((a{999}){999}){999}",
        "a{999}(?i){999}",
        "a{999}\\Q\\E{999}",
        "([)]a{999}){999}",
        "([])]a{999}){999}",
        "(\\)a{999}){9,}",
        "(\\Q)\\Ea{999}){1,999}"
      })
  void repetitionsAreBounded(String expression) {
    assertThrows(GoRegexp.TooLargeException.class, () -> GoRegexp.compile(expression));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a{1000}", "(a?){600}", "^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$|a"})
  void largePatternsWithinTheBoundRun(String expression) {
    assertTrue(GoRegexp.compile(expression).orElseThrow().occursIn("a".repeat(1_000)));
  }
}
