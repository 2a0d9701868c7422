package dev.swarmsim.server.journal;

import dev.swarmsim.server.ServedWorld;
import dev.swarmsim.server.control.TerminalRoutes;
import dev.swarmsim.server.observed.RecordingSecrets;
import dev.swarmsim.server.observed.Replacements;
import dev.swarmsim.server.session.SessionException;
import dev.swarmsim.server.session.SessionFile;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.simulator.base.stored.Checksum;
import dev.swarmsim.simulator.base.stored.ReplacedFile;
import dev.swarmsim.simulator.base.stored.StoredLines;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;

/**
 * Completes a closed journal whose secrets are hidden.
 *
 * <p>Its hashes are those of the real session, and some depend on the secrets. So the requests are
 * played once more into a new journal, which a replay then matches exactly.
 */
final class JournalRewrite {
  /** A password of plain words that is this long is hardly the name of an image or a service. */
  private static final int MIN_PHRASE_LENGTH = 12;

  private JournalRewrite() {}

  /**
   * @param late whether time is up; the journal then keeps its hashes, and can still be resumed
   */
  static void run(Path file, RecordingSecrets secrets, BooleanSupplier late) throws IOException {
    try (var hidden = ReplacedFile.open(file, true);
        var replayed = ReplacedFile.open(file, true)) {
      hideEarlierOccurrences(file, hidden.partial(), secrets);
      hidden.commit();

      recordAgain(JournalReader.read(file), replayed.partial(), late);
      replayed.commit();
    } catch (SessionException | CancellationException | IllegalArgumentException unplayable) {
      // The journal has no secrets, and a replay says where it differs.
    }
  }

  /** A line may write a file long before another makes a secret of it. */
  private static void hideEarlierOccurrences(Path file, Path next, RecordingSecrets secrets)
      throws IOException {
    Replacements anywhere = secrets.unmistakable();
    Replacements inShell =
        secrets
            .all()
            .only(value ->
                anywhere.placeholders().containsKey(value)
                    || (secrets.isPassword(value) && value.length() >= MIN_PHRASE_LENGTH));
    try (StoredLines lines = StoredLines.open(file);
        BufferedWriter out = Files.newBufferedWriter(next)) {
      for (Optional<StoredLines.Line> line = lines.next();
          line.isPresent() && line.get().state() != StoredLines.State.CUT_OFF;
          line = lines.next()) {
        var fields =
            new LinkedHashMap<Object, Object>((Map<?, ?>) Json.parseWhole(line.get().text()));
        fields.remove("crc");
        Replacements known = TerminalRoutes.PATH.equals(fields.get("path")) ? inShell : anywhere;
        boolean isBinary = String.valueOf(fields.get("headers")).contains("protobuf");
        for (String name :
            isBinary ? List.<String>of() : List.of("scenario", "body", "text", "step")) {
          fields.computeIfPresent(name, (_, text) -> known.in(text.toString()));
        }
        out.write(Checksum.seal(Json.compact(fields)) + "\n");
      }
    }
  }

  private static void recordAgain(SessionFile past, Path next, BooleanSupplier late)
      throws IOException {
    ScenarioSpec scenario = JournalSecrets.parse(past.header());
    try (var journal = SessionJournal.ofPlaceholders(next, past.header())) {
      SessionWorld world =
          ServedWorld.open(
              past.header(),
              scenario,
              RunOptions.DEFAULT,
              ScenarioRunner.reader(),
              journal,
              /* drawn= */ true);
      try {
        world.restore(past, past.endNanos(), late);
        journal.endLike(past, world.cluster());
      } catch (CancellationException tooLong) {
        throw tooLong;
      } catch (RuntimeException | AssertionError failure) {
        journal.failed(world.cluster(), failure);
      } finally {
        world.live().close();
      }
    }
  }
}
