package dev.swarmsim.simulator.engine;

import java.util.Map;

/** One message in the output of a build, pull, push or load. */
public sealed interface ImageProgress {
  /** Text to print as it is. */
  record Text(String text) implements ImageProgress {}

  /**
   * A status line.
   *
   * @param id the layer or tag that it is about; empty for none
   */
  record Status(String id, String status) implements ImageProgress {}

  /** A result for programs, such as the id of a new image. */
  record Aux(Map<String, Object> fields) implements ImageProgress {}
}
