package dev.swarmsim.simulator.docker.output;

import dev.swarmsim.simulator.docker.command.CommandContext;
import java.util.List;

/** Prints removed objects, if any: a heading, one line each and a blank line. */
public final class Removed {
  private Removed() {}

  public static void print(CommandContext context, String heading, List<String> names) {
    if (!names.isEmpty()) {
      context.print(heading);
      names.forEach(context::print);
      context.print("");
    }
  }
}
