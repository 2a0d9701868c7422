package dev.swarmsim.simulator.docker;

import dev.swarmsim.simulator.dockerd.Filters;
import java.util.List;

/** Parses {@code --filter} flags. The daemon validates their keys and values. */
final class FilterFlags {
  private FilterFlags() {}

  /**
   * Parses flags of the form {@code key=value}.
   *
   * @throws DockerException if a flag has another form
   */
  static Filters parse(List<String> flags) {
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
