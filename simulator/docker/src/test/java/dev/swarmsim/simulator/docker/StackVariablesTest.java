package dev.swarmsim.simulator.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StackVariablesTest {
  private static final Map<String, String> ENVIRONMENT =
      Map.of("TAG", "7", "BARE", "a b", "TOKEN", "private");
  private static final String FILE =
      """
      # $TOKEN
      services:
        app: {image: "redis:$TAG", command: echo $$TOKEN, environment: [BARE, TOKEN=fixed]}
      """;

  @Test
  void onlyVariablesThatTheFileReadsAreSelected() {
    assertEquals(List.of("BARE=a b", "TAG=7"), select("stack deploy -c - s", FILE));
  }

  @Test
  void explicitAssignmentTakesPrecedence() {
    assertEquals(List.of("BARE=a b"), select("TAG=8 stack deploy -c - s", FILE));
  }

  @Test
  void otherInputSelectsNothing() {
    assertEquals(List.of(), select("config create stack -", FILE));
    assertEquals(List.of(), select("stack deploy -c - s", "{$TOKEN"));
  }

  private static List<String> select(String line, String stdin) {
    return StackVariables.assignments(DockerCommandLine.parse(line), stdin, ENVIRONMENT);
  }
}
