package dev.swarmsim.simulator.advice.swarm.plan;

import dev.swarmsim.simulator.advice.plan.PlanRequest;
import dev.swarmsim.simulator.advice.rehearsal.RehearsalException;
import dev.swarmsim.simulator.docker.DockerCli;
import dev.swarmsim.simulator.docker.Workspace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Pattern;

/**
 * A docker command to plan.
 *
 * @param words the words after {@code docker}
 * @param variables the environment variables that it reads
 * @param files the files that it can read
 */
public record PlannedCommand(
    List<String> words, SortedMap<String, String> variables, Workspace files) {
  private static final List<String> GROUPS =
      List.of("stack", "service", "node", "network", "secret", "config", "swarm");
  private static final List<String> DEPLOY = List.of("stack deploy", "stack up");
  private static final List<String> WAITING =
      List.of("service create", "service update", "service scale", "service rollback");
  private static final Pattern DETACH = Pattern.compile("(-d|--detach)=(?i:false|f|0)");

  /**
   * Validates the command line.
   *
   * @throws RehearsalException if it is invalid or does not address the swarm
   */
  public PlannedCommand {
    words = List.copyOf(words);
    Optional<String> error = DockerCli.validate(words);
    if (error.isPresent()) {
      throw new RehearsalException(error.get());
    }
    if (words.size() < 2 || !GROUPS.contains(words.getFirst())) {
      throw new RehearsalException(
          "only a command that changes the swarm can be planned: docker "
              + String.join("|", GROUPS)
              + " COMMAND");
    }
  }

  /** Returns the command without its arguments, such as "service update". */
  public String name() {
    return words.get(0) + " " + words.get(1);
  }

  /** Returns whether this is {@code docker stack deploy}. */
  public boolean deploysStack() {
    return DEPLOY.contains(name());
  }

  /** Returns the full line, detached: docker would wait forever for a task that stays pending. */
  List<String> line() {
    var line = new ArrayList<String>();
    variables.forEach((name, value) -> line.add(name + "=" + value));
    line.addAll(words.subList(0, 2));
    if (deploysStack() || WAITING.contains(name())) {
      line.add("--detach=true");
    }
    words.stream().skip(2).filter(DETACH.asMatchPredicate().negate()).forEach(line::add);
    return line;
  }

  /** Returns the request to plan this command. */
  public PlanRequest request(boolean withValues, double failing) {
    return new PlanRequest(words, variables, Map.of(), files::read, withValues, failing);
  }
}
