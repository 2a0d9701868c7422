package dev.swarmsim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.WorldSimulator;
import dev.swarmsim.simulator.base.stored.Checksum;
import dev.swarmsim.simulator.campaign.ResultLog;
import dev.swarmsim.simulator.record.LockHeader;
import dev.swarmsim.simulator.record.TraceException;
import dev.swarmsim.simulator.record.TraceFile;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One changed byte in a stored file is detected, or does not change what is read from it. */
class DamagedFilesTest {
  private static final int CHANGES = 150;
  private static final Path SCENARIOS = Path.of("src/test/resources/stored/70f2199");

  @TempDir private static Path directory;
  private static final TestTerminal SHELL = new TestTerminal(new WorldSimulator());
  private static Path run;
  private static Path results;

  @BeforeAll
  static void write() {
    run = directory.resolve("run");
    SHELL.type(
        "run",
        SCENARIOS.resolve("holds.yaml").toString(),
        "--record",
        run.toString(),
        "--trace",
        "full",
        "--until",
        "4s");
    String out = directory.resolve("out").toString();
    SHELL.type("fuzz", SCENARIOS.resolve("second.yaml").toString(), "--out", out);
    results = Path.of(out, "results.jsonl");
  }

  /** Copies of a file, each with another byte changed. */
  private static List<byte[]> changed(byte[] sound, long seed) {
    var random = new Random(seed);
    var all = new ArrayList<byte[]>();
    for (int i = 0; i < CHANGES; i++) {
      byte[] copy = sound.clone();
      copy[random.nextInt(copy.length)] ^= (byte) (1 + random.nextInt(255));
      all.add(copy);
    }
    return all;
  }

  @ParameterizedTest
  @ValueSource(longs = 1)
  void changedLockFileIsDetected(long seed) throws IOException {
    byte[] sound = Files.readAllBytes(run.resolve("run.lock.yaml"));

    assertEquals(Checksum.Seal.SOUND, LockHeader.seal(sound));
    for (byte[] changed : changed(sound, seed)) {
      assertEquals(Checksum.Seal.BROKEN, LockHeader.seal(changed), text(changed));
    }
  }

  @ParameterizedTest
  @ValueSource(longs = 1)
  void changedTraceIsDetected(long seed) throws IOException, TraceException {
    byte[] sound = Files.readAllBytes(run.resolve("trace.txt"));
    List<String> lines = lines(new ByteArrayInputStream(sound));

    TraceFile.read(lines.stream());
    for (byte[] changed : changed(sound, seed)) {
      List<String> read = lines(new ByteArrayInputStream(changed));
      // Another line end is no other text.
      assertTrue(read.equals(lines) || isRejected(read), text(changed));
    }
  }

  @ParameterizedTest
  @ValueSource(longs = 1)
  void changedCompressedTraceIsDetected(long seed) throws IOException {
    byte[] plain = Files.readAllBytes(run.resolve("trace.txt"));
    var packed = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(packed)) {
      out.write(plain);
    }
    List<String> lines = lines(new ByteArrayInputStream(plain));

    for (byte[] changed : changed(packed.toByteArray(), seed)) {
      try {
        List<String> read = lines(new GZIPInputStream(new ByteArrayInputStream(changed)));
        // The header of the packed file has bytes without a meaning.
        assertTrue(read.equals(lines) || isRejected(read));
      } catch (IOException | UncheckedIOException found) {
        // Compressed files have their own checksum.
      }
    }
  }

  @ParameterizedTest
  @ValueSource(longs = 1)
  void changedResultLineIsDetected(long seed) throws IOException {
    Path copy = directory.resolve("changed.jsonl");
    List<String> runs = runs(results);

    assertEquals(8, runs.size());
    for (byte[] changed : changed(Files.readAllBytes(results), seed)) {
      Files.write(copy, changed);
      try {
        assertEquals(runs, runs(copy), text(changed));
      } catch (IOException found) {
        assertTrue(found.getMessage().contains("damaged") || isFirstLine(found), text(changed));
      }
    }
  }

  /** The runs of a file; none that is damaged is left out. */
  private static List<String> runs(Path file) throws IOException {
    var runs = new ArrayList<String>();
    ResultLog.read(file, (run, _) -> runs.add(run.result().toJson()));
    return runs;
  }

  private static boolean isFirstLine(IOException found) {
    return found.getMessage().startsWith("not a results file");
  }

  @Test
  void damagedResultsAloneDoNotPass() throws IOException {
    String out = directory.resolve("held").toString();
    SHELL.type("fuzz", SCENARIOS.resolve("holds.yaml").toString(), "--seeds", "0..2", "--out", out);
    Path file = Path.of(out, "results.jsonl");
    Files.writeString(file, Files.readString(file).replace("\"seed\":\"1\"", "\"seed\":\"7\""));

    var result = SHELL.type("fuzz", "--merge", out);

    assertEquals(ExitCode.UNDECIDED, result.exitCode());
    assertTrue(result.out().contains("\npassed 2, failed 0"), result.out());
    assertTrue(result.err().startsWith(file + ": line "), result.err());
  }

  @Test
  void truncatedLastResultLineIsNotDamage() throws IOException {
    byte[] whole = Files.readAllBytes(results);
    int last = new String(whole, StandardCharsets.ISO_8859_1).lastIndexOf('\n', whole.length - 2);
    Path copy = directory.resolve("cut.jsonl");

    for (int length = last + 1; length < whole.length - 1; length += 7) {
      Files.write(copy, Arrays.copyOf(whole, length));
      var seeds = new ArrayList<Long>();
      ResultLog.read(copy, (run, _) -> seeds.add(run.result().seed()));

      assertEquals(7, seeds.size());
    }
  }

  @Test
  void damagedTraceBesideAnIntactRunIsReported() throws IOException {
    Path trace = run.resolve("trace.txt");
    String sound = Files.readString(trace);
    Files.writeString(trace, sound.replaceFirst("seed 42", "seed 43"));

    var result = SHELL.type("replay", run.toString());
    Files.writeString(trace, sound);

    assertEquals(ExitCode.SUCCESS, result.exitCode());
    assertTrue(
        result.err().startsWith("warning: \"" + trace + "\" is damaged: line "), result.err());
  }

  private static boolean isRejected(List<String> lines) {
    try {
      TraceFile.read(lines.stream());
      return false;
    } catch (TraceException found) {
      return true;
    }
  }

  private static List<String> lines(InputStream bytes) {
    return new BufferedReader(new InputStreamReader(bytes, StandardCharsets.UTF_8))
        .lines()
        .toList();
  }

  private static String text(byte[] file) {
    return new String(file, StandardCharsets.UTF_8);
  }
}
