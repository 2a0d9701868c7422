package dev.swarmsim.cli;

import dev.swarmsim.cli.report.LogPrinter;
import dev.swarmsim.cli.report.RunJson;
import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.simulator.record.LockHeader;
import dev.swarmsim.simulator.record.Recording;
import dev.swarmsim.simulator.record.TraceText;
import dev.swarmsim.simulator.run.StoryLine;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPOutputStream;

/**
 * Files of one recorded run. {@code result.json} is written last, so its presence means that the
 * recording is complete.
 */
final class RunDirectory {
  static final String RESULT = "result.json";
  static final String LOCK = "run.lock.yaml";
  static final String TRACE = "trace.txt";
  static final String COMPRESSED_TRACE = "trace.txt.gz";
  static final String LOG = "story.txt";
  private static final List<String> FILE_NAMES =
      List.of(RESULT, LOCK, TRACE, COMPRESSED_TRACE, LOG);

  /** Traces with more lines than this are compressed. */
  private static final long MAX_UNCOMPRESSED_LINES = 200_000;

  private final Path path;

  private RunDirectory(Path path) {
    this.path = path;
  }

  /**
   * Creates the directory, or deletes an earlier recording from it.
   *
   * @throws UserErrorException if it cannot be created or contains other files
   */
  static RunDirectory prepare(Path path) {
    OutputDirectory.prepare(path, FILE_NAMES);
    return new RunDirectory(path);
  }

  Path path() {
    return path;
  }

  /** Writes the lock file, trace, log and result of a run. */
  void write(Recording recording, List<StoryLine> log) {
    var header =
        new LockHeader(
            recording.result().traceHash(),
            recording.trace().length(),
            Version.build(),
            recording.untilNanos());
    long lines =
        recording.trace().length() - recording.trace().firstKept() + recording.remarks().size();
    String trace = lines > MAX_UNCOMPRESSED_LINES ? COMPRESSED_TRACE : TRACE;
    try {
      Files.writeString(path.resolve(LOCK), header.over(recording.lock()));
      try (Writer out = writer(path.resolve(trace))) {
        TraceText.write(recording, Version.build(), line -> line(out, line));
      }
      try (Writer out = writer(path.resolve(LOG))) {
        int width =
            recording.lock().cluster().names().stream().mapToInt(String::length).max().orElse(0);
        var printer = new LogPrinter(width, Paint.PLAIN, line -> line(out, line));
        log.forEach(printer::print);
      }
      Files.writeString(
          path.resolve(RESULT), RunJson.text(recording, Version.build(), trace) + "\n");
    } catch (IOException unwritable) {
      throw OutputDirectory.error(path, IoErrorText.of(unwritable));
    } catch (UncheckedIOException unwritable) {
      throw OutputDirectory.error(path, IoErrorText.of(unwritable.getCause()));
    }
  }

  private static Writer writer(Path file) throws IOException {
    OutputStream plain = Files.newOutputStream(file);
    OutputStream out =
        file.toString().endsWith(".gz") ? new GZIPOutputStream(plain, 1 << 16) : plain;
    return new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
  }

  private static void line(Writer out, String line) {
    try {
      out.write(line);
      out.write('\n');
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }
}
