package dev.swarmsim.simulator.engine.imported;

import java.util.List;

/** Replaces the values that an import would hide, in a request that must still run afterwards. */
public interface ValueMask {
  /**
   * Returns the placeholder of a value, in the form of {@link HiddenValues}. The placeholder also
   * depends on the name, so that it does not reveal that two values are equal, such as a password
   * and its user name.
   */
  String text(String name, String value);

  default String text(String value) {
    return text("", value);
  }

  /**
   * Returns what may be shown of a command's words.
   *
   * @param entrypoint the words that come before {@code words}, which are stored in another field
   */
  List<String> command(List<String> entrypoint, List<String> words);
}
