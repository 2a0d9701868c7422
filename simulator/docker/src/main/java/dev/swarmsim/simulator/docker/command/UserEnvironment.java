package dev.swarmsim.simulator.docker.command;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** Environment of a command: the variables on its command line, and the defaults of root. */
public record UserEnvironment(SortedMap<String, String> assigned) {
  private static final Map<String, String> DEFAULTS =
      Map.of("HOME", "/root", "PWD", "/root", "USER", "root");

  /** Returns the value of a variable; empty if it is unset. */
  public Optional<String> lookup(String name) {
    return Optional.ofNullable(assigned.getOrDefault(name, DEFAULTS.get(name)));
  }

  /** Completes bare names to {@code NAME=VALUE} if the variable is set. */
  public List<String> complete(List<String> variables) {
    return variables.stream()
        .map(text -> lookup(text).map(value -> text + "=" + value).orElse(text))
        .toList();
  }
}
