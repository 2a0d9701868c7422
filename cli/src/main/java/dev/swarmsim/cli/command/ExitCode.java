package dev.swarmsim.cli.command;

/** Exit codes of {@code swarmsim}; scripts may rely on these numbers. */
public final class ExitCode {
  /** Success: all checks held. */
  public static final int SUCCESS = 0;

  /** Check failed: the simulated swarm did not do what the scenario expects. */
  public static final int CHECK_FAILED = 1;

  /** Usage error: the command line is invalid. */
  public static final int USAGE = 2;

  /** Invalid scenario: it is unreadable or has errors, or a lock file was changed. */
  public static final int INVALID_SCENARIO = 3;

  /** Internal error: a bug in swarmsim, or out of memory. */
  public static final int INTERNAL_ERROR = 4;

  /** Replay differed: a repeated run did not produce the same trace. */
  public static final int REPLAY_DIFFERED = 5;

  /** Undecided: nothing broke, but a check exhausted its budget or stored results are damaged. */
  public static final int UNDECIDED = 6;

  /** Changes: a plan would change the swarm, or there are commands to run. */
  public static final int CHANGES = 7;

  /** Blocked: docker would reject the command, or tasks would stay pending or keep failing. */
  public static final int BLOCKED = 8;

  /** At risk: a failure or an operation would cost the quorum, a service or its data. */
  public static final int AT_RISK = 9;

  /** Interrupted by Ctrl-C: 128 plus the signal number, as in shells. */
  public static final int INTERRUPTED = 130;

  private ExitCode() {}
}
