package dev.swarmsim.raft.kv;

import java.util.List;
import java.util.Optional;

/** Write operation on a {@link KeyValueMachine}. */
public sealed interface KeyValueCommand {
  /** Returns the affected key. */
  String key();

  /** Sets the value of a key. */
  record Put(String key, String value) implements KeyValueCommand {}

  /** Appends to the value of a key, creating the key if necessary. */
  record Append(String key, String value) implements KeyValueCommand {}

  /** Deletes a key. */
  record Delete(String key) implements KeyValueCommand {}

  /**
   * Sets a key if it has the expected value.
   *
   * @param expected empty if the key must not exist
   */
  record CompareAndSet(String key, Optional<String> expected, String value)
      implements KeyValueCommand {}

  /** Encodes the command as a protocol line. */
  default String line() {
    return LineCodec.join(
        switch (this) {
          case Put(var key, var value) -> List.of("put", key, value);
          case Append(var key, var value) -> List.of("append", key, value);
          case Delete(var key) -> List.of("delete", key);
          case CompareAndSet(var key, var expected, var value) ->
              expected
                  .map(old -> List.of("cas", key, old, value))
                  .orElse(List.of("create", key, value));
        });
  }

  /**
   * Parses the output of {@link #line}.
   *
   * @throws IllegalArgumentException if the line is invalid; the message lists the valid commands
   */
  static KeyValueCommand parse(String line) {
    List<String> words = LineCodec.split(line);
    return switch (words.getFirst() + " " + (words.size() - 1)) {
      case "put 2" -> new Put(words.get(1), words.get(2));
      case "append 2" -> new Append(words.get(1), words.get(2));
      case "delete 1" -> new Delete(words.get(1));
      case "cas 3" -> new CompareAndSet(words.get(1), Optional.of(words.get(2)), words.get(3));
      case "create 2" -> new CompareAndSet(words.get(1), Optional.empty(), words.get(2));
      default ->
          throw new IllegalArgumentException(
              "\"%s\" with %d arguments is not a command; valid commands: get KEY, put KEY VALUE, append KEY VALUE, delete KEY, cas KEY OLD NEW, create KEY VALUE, open, in SESSION NUMBER UNANSWERED COMMAND, status"
                  .formatted(words.getFirst(), words.size() - 1));
    };
  }
}
