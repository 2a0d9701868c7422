package dev.swarmsim.cli.operate.source;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.simulator.engine.imported.HashKeys;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.engine.imported.ImportException;
import dev.swarmsim.simulator.scenario.FileLimit;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The options of {@code import} that all orchestrators have.
 *
 * @param earlier the file of {@code --earlier}
 * @param timeoutNanos the limit for each request
 */
public record ImportRequest(
    SavedInput saved,
    Path output,
    Optional<Path> earlier,
    boolean withValues,
    boolean forgetKey,
    List<String> down,
    long timeoutNanos,
    CliContext context,
    Consumer<String> warnings) {
  private static final int KEY_BYTES = 16;

  /** Returns a random hash key, and warns if the user has asked for that of an earlier import. */
  public HiddenValues newKey() {
    earlier.ifPresent(file ->
        warnings.accept(
            "warning: \"%s\" has no hash key of \"%s\", so this import gets a new one, and diff cannot compare their hidden values; set SWARMSIM_KEYS to the directory that has the key"
                .formatted(HashKeys.directory(), file)));

    byte[] key = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(key);
    return new HiddenValues(HexFormat.of().formatHex(key));
  }

  /** Stores the key of the new file, and returns false if the file must do without it. */
  public boolean keep(HiddenValues key) {
    if (forgetKey) {
      return false;
    }
    try {
      HashKeys.store(key);
      return true;
    } catch (IOException unwritable) {
      warnings.accept(
          "warning: cannot store the hash key in \"%s\": %s; set SWARMSIM_KEYS to another directory"
              .formatted(HashKeys.directory(), IoErrorText.of(unwritable)));
      return false;
    }
  }

  /** Reads the file of an earlier import. */
  public static <T> T parse(Path file, Function<String, T> parser) {
    try {
      return parser.apply(FileLimit.ofImported(file).readText(file));
    } catch (IOException unreadable) {
      throw new ImportException("cannot read \"" + file + "\": " + IoErrorText.of(unreadable));
    } catch (ImportException invalid) {
      throw new ImportException(file + ": " + invalid.getMessage());
    }
  }
}
