package dev.swarmsim.simulator.docker;

import dev.swarmsim.simulator.docker.command.UserEnvironment;
import dev.swarmsim.simulator.docker.stackfile.ComposeException;
import dev.swarmsim.simulator.docker.stackfile.ComposeLoader;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Selects the variables that a stack file on standard input reads, so that a client sends and
 * records no other part of its environment.
 */
public final class StackVariables {
  private StackVariables() {}

  /**
   * Returns the {@code NAME=VALUE} words to put before a command; none unless it is a stack
   * command.
   *
   * @param args the words after {@code docker}; assignments among them take precedence
   */
  public static List<String> assignments(
      List<String> args, String stdin, Map<String, String> environment) {
    Invocation line = Invocation.of(args);
    if (line.words().indexOf("stack") != 0) {
      return List.of();
    }
    var simulated = new UserEnvironment(line.variables());
    var used = new TreeSet<String>();
    Function<String, Optional<String>> lookup =
        name -> {
          if (line.variables().containsKey(name) || !environment.containsKey(name)) {
            return simulated.lookup(name);
          }
          used.add(name + "=" + environment.get(name));
          return Optional.of(environment.get(name));
        };
    try {
      // Other files exist only in the simulation.
      new ComposeLoader(path -> Optional.of(path.equals("-") ? stdin : ""), lookup, _ -> {})
          .load(List.of("-"), !args.contains("--skip-interpolation"));
    } catch (ComposeException invalid) {
      // With the variables read so far, the command reaches the same error and reports it.
    }
    return used.stream().filter(DockerCommandLine::isAssignment).toList();
  }
}
