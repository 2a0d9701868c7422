package dev.swarmsim.simulator.engine.imported;

import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.stored.ReplacedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The user's hash keys, one file each. An imported file has only the id of its key, so that a
 * reader of that file cannot test guesses.
 *
 * <p>Files of releases up to 0.6.0 have the key itself. Such a key is not here, and stays in them.
 */
public final class HashKeys {
  /** The system property that names the directory, before the variable {@code SWARMSIM_KEYS}. */
  public static final String PROPERTY = "swarmsim.keys";

  /** The swarm label in which a simulated copy shows the id, so that it can be imported in turn. */
  public static final String ID_LABEL = "swarmsim.hash-key-id";

  /** Ends a message about a missing key. It is the same on each machine. */
  public static final String HINT =
      " (the key is expected in SWARMSIM_KEYS, by default ~/.local/state/swarmsim/keys)";

  private static final int ID_DIGITS = 24;

  private HashKeys() {}

  public static Path directory() {
    Map<String, String> variables = System.getenv();
    String chosen = System.getProperty(PROPERTY, variables.getOrDefault("SWARMSIM_KEYS", ""));
    if (!chosen.isEmpty()) {
      return Path.of(chosen);
    }
    String state = variables.getOrDefault("XDG_STATE_HOME", "");
    String home = variables.getOrDefault("HOME", System.getProperty("user.home", ""));
    return Path.of(state.isEmpty() ? home + "/.local/state" : state).resolve("swarmsim/keys");
  }

  /** Stores a key in a file that only its owner can read. */
  public static void store(HiddenValues key) throws IOException {
    if (idOf(key).isEmpty()) {
      Path file = Files.createDirectories(directory()).resolve(digest(key));
      ReplacedFile.write(file, true, key.key() + "\n");
    }
  }

  /** Returns the id of a key if it is stored, and else an empty text. */
  public static String idOf(HiddenValues key) {
    return key.canCompare() && find(digest(key)).canCompare() ? digest(key) : "";
  }

  /** Returns the key with an id; {@link HiddenValues#NONE} if it is missing or damaged. */
  public static HiddenValues find(String id) {
    if (!id.matches("[0-9a-f]{" + ID_DIGITS + "}")
        || !Files.isRegularFile(directory().resolve(id))) {
      return HiddenValues.NONE;
    }
    try {
      var key = new HiddenValues(Files.readString(directory().resolve(id)).strip());
      return digest(key).equals(id) ? key : HiddenValues.NONE;
    } catch (IOException unreadable) {
      return HiddenValues.NONE;
    }
  }

  private static String digest(HiddenValues key) {
    return FileContent.digest(key.key()).replace("sha256:", "").substring(0, ID_DIGITS);
  }
}
