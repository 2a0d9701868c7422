package dev.swarmsim.simulator.engine;

import java.util.Locale;
import java.util.Set;

/** Validates the stop signal of a container or image. */
public final class SignalNames {
  private static final Set<String> SIGNALS =
      Set.of(
          "ABRT", "ALRM", "BUS", "CHLD", "CLD", "CONT", "FPE", "HUP", "ILL", "INT", "IO", "IOT",
          "KILL", "PIPE", "POLL", "PROF", "PWR", "QUIT", "SEGV", "STKFLT", "STOP", "SYS", "TERM",
          "TRAP", "TSTP", "TTIN", "TTOU", "URG", "USR1", "USR2", "VTALRM", "WINCH", "XCPU", "XFSZ",
          "RTMIN", "RTMAX");

  private SignalNames() {}

  /** Returns whether a signal is empty, a number, or a name with or without {@code SIG}. */
  public static boolean isValid(String name) {
    if (name.isEmpty()) {
      return true;
    }
    String upper = name.toUpperCase(Locale.ROOT);
    String bare = upper.startsWith("SIG") ? upper.substring(3) : upper;
    return SIGNALS.contains(bare)
        || name.matches("[-+]?0*[1-9][0-9]{0,17}")
        || bare.matches("RTMIN\\+([1-9]|1[0-5])|RTMAX-([1-9]|1[0-4])");
  }
}
