package dev.swarmsim.server.api;

import java.util.Optional;
import java.util.function.Consumer;

/** Finds the key sequence that detaches a client from a TTY, and holds back its beginning. */
final class DetachKeys {
  private static final String CTRL_P_CTRL_Q = "\020\021";
  private static final String CONTROL_KEYS = "@abcdefghijklmnopqrstuvwxyz[\\]^_";

  private final String keys;
  private final Runnable onDetach;
  private int matched;

  /** Takes the characters of the sequence; empty for the default. */
  DetachKeys(String keys, Runnable onDetach) {
    this.onDetach = onDetach;
    this.keys = keys.isEmpty() ? CTRL_P_CTRL_Q : keys;
  }

  /** Converts a list such as {@code ctrl-x,x} to characters; empty if it is invalid. */
  static Optional<String> parse(String list) {
    var keys = new StringBuilder();
    for (String key : list.isEmpty() ? new String[0] : list.split(",", -1)) {
      int control = key.matches("ctrl-.") ? CONTROL_KEYS.indexOf(key.charAt(5)) : -1;
      if (key.matches("\\p{ASCII}")) {
        keys.append(key);
      } else if (control >= 0 || key.equals("DEL")) {
        keys.append((char) (control >= 0 ? control : 127));
      } else {
        return Optional.empty();
      }
    }
    return Optional.of(keys.toString());
  }

  /**
   * Passes on the part of the input that is for the process, then detaches if the keys were typed.
   */
  void filter(String input, Consumer<String> process) {
    if (matched == keys.length()) {
      return;
    }
    var passed = new StringBuilder();
    for (int i = 0; i < input.length() && matched < keys.length(); i++) {
      if (input.charAt(i) == keys.charAt(matched)) {
        matched++;
      } else {
        passed.append(keys, 0, matched).append(input.charAt(i));
        matched = 0;
      }
    }
    process.accept(passed.toString());
    if (matched == keys.length()) {
      onDetach.run();
    }
  }
}
