package dev.swarmsim.simulator.scenario.commandline;

import java.util.List;
import java.util.regex.Pattern;

/** The commands of containers that do nothing until their user types something. */
public final class InteractiveCommands {
  private static final Pattern ALL =
      Pattern.compile("|(\\S*/)?((ba|a|da|z)?sh( -[il]+)?|cat|redis-cli|psql|mysql|python3?|node)");

  private InteractiveCommands() {}

  /** Returns whether a command is one of them. No command at all stands for a shell. */
  public static boolean includes(List<String> command) {
    return ALL.matcher(String.join(" ", command)).matches();
  }

  /** Returns whether a command is a shell that reads its commands from the terminal. */
  public static boolean isShell(List<String> command) {
    return String.join(" ", command).matches("(\\S*/)?(ba|a)?sh( -[il]+)?");
  }
}
