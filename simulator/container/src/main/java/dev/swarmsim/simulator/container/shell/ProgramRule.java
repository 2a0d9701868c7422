package dev.swarmsim.simulator.container.shell;

import java.util.function.Predicate;

/**
 * The one rule for what a process cannot run: assume by its role.
 *
 * <p>A server runs from the first unknown command on. Any other process is meant to end. There, an
 * unknown command succeeds and the script continues, unless the script uses its output or tests it
 * with {@code if} or a loop; then the whole script succeeds. What the model knows still fails.
 *
 * @param lacksProgram whether the image is known not to have a program
 * @param knowsFile whether a path that is missing or empty in the model really is so
 * @param knowsVariables whether all variables of the image are known
 * @param rotatesLog whether only the end of a long output is kept
 */
public record ProgramRule(
    Role role,
    Predicate<String> lacksProgram,
    Predicate<String> knowsFile,
    boolean knowsVariables,
    boolean rotatesLog) {

  /** The rule for a script without a container. */
  public static final ProgramRule DEFAULT =
      new ProgramRule(
          Role.SERVER,
          _ -> false,
          path -> !path.matches("/(etc|proc|sys|usr|var)/.*"),
          false,
          false);

  /** How long an assumed command takes, except in a probe. */
  private static final long TAKES_NANOS = 1_000_000_000L;

  /** What a process is for. */
  public enum Role {
    SERVER,
    /** An init container, or a container of a job. */
    TASK,
    /** Another container of a pod, whose script has only short-lived utilities. */
    UTILITY,
    /**
     * Like {@link #UTILITY}, for a script that loops or sleeps long, so that it is not meant to
     * end.
     */
    WORKER,
    /** A health check, a probe or a hook. */
    PROBE,
    /** A typed command, as of {@code exec}. It assumes nothing, and stops at what is unknown. */
    USER
  }

  /** Returns the rule for a build, which knows none of the files of its base image. */
  static ProgramRule ofBuild(Predicate<String> lacksProgram) {
    return new ProgramRule(
        Role.SERVER, lacksProgram, path -> path.startsWith("/tmp/"), false, false);
  }

  /** Returns whether the process ends with success where it cannot be followed. */
  boolean succeeds() {
    return role != Role.SERVER && role != Role.USER;
  }

  long takesNanos() {
    return role == Role.PROBE ? 0 : TAKES_NANOS;
  }
}
