package dev.swarmsim.simulator.engine;

/**
 * The settings of an exec in addition to its {@link ExecPlan}.
 *
 * @param directory the working directory; empty for that of the container
 * @param detachKeys the characters that detach a client from a TTY; empty for the default
 */
public record ExecOptions(String directory, String detachKeys) {
  public static final ExecOptions NONE = new ExecOptions("", "");
}
