package dev.swarmsim.simulator.kube.imported;

import java.util.Optional;

/**
 * Where an object is written.
 *
 * @param line from 1
 * @param template the one from which helm has rendered it
 */
public record ManifestOrigin(String file, long line, Optional<String> template) {
  ManifestOrigin plusLines(long lines) {
    return new ManifestOrigin(file, line + lines, template);
  }

  /**
   * Returns a later line of the rendered text. A template has no line to name for a syntax error.
   */
  ManifestOrigin inText(long lines) {
    return new ManifestOrigin(file, line + lines, Optional.empty());
  }

  @Override
  public String toString() {
    return template.orElse(file + ":" + line);
  }
}
