package dev.swarmsim.simulator.docker.opts;

import java.util.Optional;

/** An additional entry of a container's hosts file. */
public record ExtraHost(String name, String address) {
  /**
   * Parses {@code NAME=ADDRESS} or {@code NAME:ADDRESS}; empty if there is no separator. The
   * address may be in brackets and is not validated.
   */
  public static Optional<ExtraHost> parse(String text) {
    String[] parts = text.split(text.contains("=") ? "=" : ":", 2);
    return parts.length < 2
        ? Optional.empty()
        : Optional.of(new ExtraHost(parts[0], parts[1].replaceFirst("^\\[(.+)]$", "$1")));
  }

  /** Returns the entry in the format of a service spec. */
  public String line() {
    return address + " " + name;
  }
}
