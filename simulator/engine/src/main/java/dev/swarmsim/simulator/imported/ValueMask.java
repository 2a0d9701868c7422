package dev.swarmsim.simulator.imported;

import java.util.List;

/**
 * Replaces the values that an import would hide, in a request that must still run afterwards.
 *
 * <p>Internal: not a supported API.
 */
public interface ValueMask {
  /**
   * Returns the placeholder of a value, in the form of {@link HiddenValues}. It depends on the
   * name, so it does not show that a password equals the name of its user.
   */
  String text(String name, String value);

  default String text(String value) {
    return text("", value);
  }

  /**
   * Returns what may be shown of a command's words.
   *
   * @param entrypoint the words before them, which another field has
   */
  List<String> command(List<String> entrypoint, List<String> words);
}
