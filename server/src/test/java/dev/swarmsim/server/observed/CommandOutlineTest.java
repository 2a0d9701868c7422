package dev.swarmsim.server.observed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandOutlineTest {
  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '`',
      textBlock =
          """
          export A=b; C=b; exit 1 => export A=#1; C=#2; exit 1
          sleep 30; exit 1 => sleep 30; exit 1
          while true; do echo "a; b" 1234; sleep 5; done => while true; do echo #1 #2; sleep 5; done
          touch /tmp/up && sleep 9 && rm -f /tmp/up => touch /tmp/#1 && sleep 9 && rm -f /tmp/#1
          curl -fsS 'http://localhost:81/key' || exit 1 => curl -fsS http://localhost:81/?#1 || exit 1
          curl -u me:1234 localhost || exit 1 => #1 || exit 1
          mysqladmin ping -p1234 # it's 1234 => #1
          cat <<END; sleep 1 => #1
          for a in b; do sleep 1; done => #1
          """)
  void scriptKeepsOnlyWhatTheShellNeeds(String script, String outline) {
    assertEquals(
        List.of(outline.replace("#", "hidden:0000000")),
        new SecretValues().mask().command(List.of("sh", "-c"), List.of(script)));
  }
}
