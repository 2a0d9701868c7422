package dev.swarmsim.simulator.docker.flag;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.engine.dockerd.Filters;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The flags of the prune commands. */
public final class PruneOptions {
  @Option(
      names = {"-f", "--force"},
      description = "Does not ask for confirmation.")
  private boolean force;

  @Option(names = "--filter", paramLabel = "KEY=VALUE", description = "Removes only what matches.")
  private List<String> filters = new ArrayList<>();

  public Filters filters() {
    return FilterFlags.parse(filters);
  }

  /**
   * Returns whether the user confirmed, with the flag or with {@code y} on standard input.
   *
   * @param warning what docker prints before it asks
   */
  public boolean allows(CommandContext context, String warning) {
    if (force) {
      return true;
    }
    context.printText(warning + "\nAre you sure you want to continue? [y/N] ");
    return context.answer().equalsIgnoreCase("y");
  }
}
