package dev.swarmsim.simulator.docker.flag;

import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.engine.dockerd.Filters;
import java.util.List;

/** Parses {@code --filter} flags. The daemon validates their keys and values. */
public final class FilterFlags {
  private FilterFlags() {}

  /**
   * Parses flags of the form {@code key=value}.
   *
   * @throws DockerException if a flag has another form
   */
  public static Filters parse(List<String> flags) {
    Filters filters = Filters.NONE;
    for (String flag : flags) {
      String[] pair = flag.split("=", 2);
      if (pair.length < 2) {
        throw DockerException.refusal("invalid filter '" + flag + "' (expected name=value)");
      }
      filters = filters.with(pair[0].trim(), pair[1]);
    }
    return filters;
  }
}
