package dev.swarmsim.simulator.base.stored;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Intact, damaged and truncated lines are distinguished, with and without checksums. */
class StoredLinesTest {
  private static final List<String> OBJECTS =
      List.of("{\"run\":1,\"text\":\"größer\"}", "{\"run\":2}", "{\"run\":3,\"of\":{\"a\":[]}}");

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void noChangedByteGivesOtherValidText(long seed) throws IOException {
    List<String> sealed = OBJECTS.stream().map(Checksum::seal).toList();
    byte[] original = bytes(String.join("\n", sealed) + "\n");
    var random = new Random(seed);
    for (int i = 0; i < 500; i++) {
      byte[] changed = original.clone();
      int at = random.nextInt(changed.length);
      changed[at] ^= (byte) (1 + random.nextInt(255));

      List<StoredLines.Line> lines = read(changed);

      List<String> whole =
          lines.stream()
              .filter(line -> line.state() == StoredLines.State.WHOLE)
              .map(StoredLines.Line::text)
              .toList();
      boolean reported = lines.stream().anyMatch(line -> line.state() == StoredLines.State.DAMAGED);
      assertTrue(
          whole.stream().allMatch(StoredLinesTest::equalsWrittenText)
              && (reported || whole.size() == sealed.size()),
          "byte " + at + " to " + changed[at]);
    }
  }

  @Test
  void fileCutAnywhereHasOnlyItsLastLineCutOff() throws IOException {
    for (boolean sealed : List.of(true, false)) {
      List<String> lines = sealed ? OBJECTS.stream().map(Checksum::seal).toList() : OBJECTS;
      byte[] original = bytes(String.join("\n", lines) + "\n");
      for (int length = 0; length < original.length; length++) {
        for (StoredLines.Line line : read(Arrays.copyOf(original, length))) {
          boolean whole = lines.contains(line.text());
          assertEquals(
              whole ? StoredLines.State.WHOLE : StoredLines.State.CUT_OFF,
              line.state(),
              sealed + " " + length + ": " + line);
        }
      }
    }
  }

  @Test
  void linesWithoutChecksumsAreValidIfTheyAreJson() throws IOException {
    String text = OBJECTS.get(0) + "\n{\"run\":2,\"te\n" + OBJECTS.get(1) + " " + OBJECTS.get(2);

    assertEquals(
        List.of(StoredLines.State.WHOLE, StoredLines.State.CUT_OFF, StoredLines.State.DAMAGED),
        read(bytes(text + "\n")).stream().map(StoredLines.Line::state).toList());
  }

  @Test
  void checksumsAreRequiredAfterTheFirstOne() throws IOException {
    String text = OBJECTS.get(0) + "\n" + Checksum.seal(OBJECTS.get(1)) + "\n" + OBJECTS.get(2);

    assertEquals(
        List.of(StoredLines.State.WHOLE, StoredLines.State.WHOLE, StoredLines.State.DAMAGED),
        read(bytes(text + "\n")).stream().map(StoredLines.Line::state).toList());
  }

  @Test
  void otherLineEndsChangeNothing() throws IOException {
    List<String> sealed = OBJECTS.stream().map(Checksum::seal).toList();

    assertEquals(
        sealed,
        read(bytes(String.join("\r\n", sealed) + "\r\n")).stream()
            .filter(line -> line.state() == StoredLines.State.WHOLE)
            .map(StoredLines.Line::text)
            .toList());
  }

  /**
   * In the first line, the name of the checksum's field may have changed: nothing depends on it.
   */
  private static boolean equalsWrittenText(String line) {
    return OBJECTS.stream()
        .anyMatch(object -> line.startsWith(object.substring(0, object.length() - 1) + ","));
  }

  private List<StoredLines.Line> read(byte[] content) throws IOException {
    Path file = Files.write(directory.resolve("lines.jsonl"), content);
    var found = new ArrayList<StoredLines.Line>();
    try (StoredLines lines = StoredLines.open(file)) {
      Stream.iterate(lines.next(), Optional::isPresent, _ -> next(lines))
          .forEach(line -> found.add(line.orElseThrow()));
    }
    return found;
  }

  private static Optional<StoredLines.Line> next(StoredLines lines) {
    try {
      return lines.next();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
