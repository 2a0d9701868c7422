package dev.swarmsim.simulator.engine;

import java.util.List;

/**
 * Request to run a command in a container ({@code docker exec}).
 *
 * @param command the program and its arguments; not empty
 * @param environment additional variables, {@code NAME=VALUE}
 * @param terminal whether to allocate a TTY
 * @param input whether to attach standard input
 * @param output whether to attach standard output
 * @param errors whether to attach standard error
 * @param user checked against the image, but files have no owners
 * @param privileged stored, but has no effect
 */
public record ExecPlan(
    List<String> command,
    List<String> environment,
    boolean terminal,
    boolean input,
    boolean output,
    boolean errors,
    String user,
    boolean privileged) {
  public ExecPlan {
    command = List.copyOf(command);
    environment = List.copyOf(environment);
  }
}
