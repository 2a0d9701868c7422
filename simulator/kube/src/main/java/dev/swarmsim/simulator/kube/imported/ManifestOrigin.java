package dev.swarmsim.simulator.kube.imported;

import java.util.Optional;

/**
 * Where an object is written.
 *
 * @param line from 1
 * @param template the one from which helm has rendered it
 */
public record ManifestOrigin(String file, long line, Optional<String> template) {
  @Override
  public String toString() {
    return template.orElse(file + ":" + line);
  }
}
