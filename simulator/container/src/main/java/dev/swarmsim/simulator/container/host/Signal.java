package dev.swarmsim.simulator.container.host;

import dev.swarmsim.simulator.container.ContainerLifecycle;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A signal sent to PID 1 of a container. The kernel drops signals for which that process has no
 * handler, except KILL and STOP.
 *
 * @param number the signal number on Linux
 * @param meaning the effect on the process
 */
public record Signal(int number, Meaning meaning) {
  private static final int KILL = 9;

  /** Signal names by number, starting at 1. */
  private static final List<String> NAMES =
      List.of(
          "HUP", "INT", "QUIT", "ILL", "TRAP", "ABRT", "BUS", "FPE", "KILL", "USR1", "SEGV", "USR2",
          "PIPE", "ALRM", "TERM", "STKFLT", "CHLD", "CONT", "STOP", "TSTP", "TTIN", "TTOU", "URG",
          "XCPU", "XFSZ", "VTALRM", "PROF", "WINCH", "IO", "PWR", "SYS");

  public enum Meaning {
    KILL,
    END,
    PAUSE,
    RESUME,
    NOTHING
  }

  /** Parses {@code KILL}, {@code SIGTERM} or {@code 9}; an empty string means KILL. */
  public static Optional<Signal> of(String text) {
    String bare = text.toUpperCase(Locale.ROOT);
    bare = bare.startsWith("SIG") ? bare.substring("SIG".length()) : bare;
    if (bare.isEmpty()) {
      return Optional.of(of(KILL));
    }
    if (bare.matches("[0-9]{1,2}")) {
      int number = Integer.parseInt(bare);
      return number >= 1 && number <= 64 ? Optional.of(of(number)) : Optional.empty();
    }
    int number = NAMES.indexOf(bare) + 1;
    return number == 0 ? Optional.empty() : Optional.of(of(number));
  }

  /** Returns the number of the signal that stops a container, as events show it. */
  public static String stopping(ContainerLifecycle container) {
    String name = container.program().stopSignal();
    return name.isEmpty()
        ? "15"
        : of(name).map(signal -> Integer.toString(signal.number)).orElse(name);
  }

  private static Signal of(int number) {
    String name = number <= NAMES.size() ? NAMES.get(number - 1) : "";
    return new Signal(
        number,
        switch (name) {
          case "KILL" -> Meaning.KILL;
          case "INT", "QUIT", "TERM" -> Meaning.END;
          case "STOP" -> Meaning.PAUSE;
          case "CONT" -> Meaning.RESUME;
          default -> Meaning.NOTHING;
        });
  }
}
