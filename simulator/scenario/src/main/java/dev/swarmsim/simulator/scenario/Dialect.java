package dev.swarmsim.simulator.scenario;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What a {@code ScenarioReader} has to be told about one orchestrator.
 *
 * @param checks the names that {@code always:} may list, the likeliest first
 * @param commandCheck returns the error in a line for its client, or empty; the line lacks the name
 *     of the program, unless that is a tool such as etcdctl, and may contain {@code $NAME}
 */
public record Dialect(List<String> checks, Function<String, Optional<String>> commandCheck) {

  public Dialect {
    checks = List.copyOf(checks);
  }
}
