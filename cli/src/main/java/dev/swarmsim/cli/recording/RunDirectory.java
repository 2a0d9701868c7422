package dev.swarmsim.cli.recording;

import dev.swarmsim.cli.command.Version;
import dev.swarmsim.cli.output.OutputDirectory;
import dev.swarmsim.cli.report.LogPrinter;
import dev.swarmsim.cli.report.RunJson;
import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.simulator.base.stored.ReplacedFile;
import dev.swarmsim.simulator.record.LockHeader;
import dev.swarmsim.simulator.record.Recording;
import dev.swarmsim.simulator.record.TraceText;
import dev.swarmsim.simulator.run.RunLogLine;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.GZIPOutputStream;

/**
 * Files of one recorded run. {@code result.json} is written last, so its presence means that the
 * recording is complete.
 */
public final class RunDirectory {
  static final String RESULT = "result.json";
  public static final String LOCK = "run.lock.yaml";
  public static final String TRACE = "trace.txt";
  public static final String COMPRESSED_TRACE = "trace.txt.gz";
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
   * Creates the directory for its owner only. An earlier recording stays until the new one is
   * complete.
   *
   * @throws UserErrorException if it cannot be created or contains other files
   */
  public static RunDirectory prepare(Path path) {
    OutputDirectory.create(path, FILE_NAMES);
    return new RunDirectory(path);
  }

  public Path path() {
    return path;
  }

  /** Writes the lock file, trace, log and result of a run. */
  public void write(Recording recording, List<RunLogLine> log) {
    var header =
        new LockHeader(
            recording.result().traceHash(),
            recording.trace().length(),
            Version.build(),
            recording.untilNanos());
    long lines =
        recording.trace().length() - recording.trace().firstKept() + recording.remarks().size();
    String trace = lines > MAX_UNCOMPRESSED_LINES ? COMPRESSED_TRACE : TRACE;
    try (var lockFile = ReplacedFile.open(path.resolve(LOCK), true);
        var traceFile = ReplacedFile.open(path.resolve(trace), true);
        var logFile = ReplacedFile.open(path.resolve(LOG), true);
        var resultFile = ReplacedFile.open(path.resolve(RESULT), true)) {
      lockFile.write(header.over(recording.lock()).getBytes(StandardCharsets.UTF_8));
      write(
          traceFile,
          trace.equals(COMPRESSED_TRACE),
          out -> TraceText.write(recording, Version.build(), out));
      int width =
          recording.lock().cluster().names().stream().mapToInt(String::length).max().orElse(0);
      write(logFile, false, out -> log.forEach(new LogPrinter(width, Paint.PLAIN, out)::print));
      write(resultFile, false, out -> out.accept(RunJson.text(recording, Version.build(), trace)));
      OutputDirectory.empty(path, List.of(RESULT, TRACE, COMPRESSED_TRACE));
      for (ReplacedFile file : List.of(lockFile, traceFile, logFile, resultFile)) {
        file.commit();
      }
    } catch (IOException unwritable) {
      throw OutputDirectory.error(path, IoErrorText.of(unwritable));
    } catch (UncheckedIOException unwritable) {
      throw OutputDirectory.error(path, IoErrorText.of(unwritable.getCause()));
    }
  }

  /** Writes the lines that a function produces, and leaves the file open. */
  private static void write(ReplacedFile file, boolean compressed, Consumer<Consumer<String>> lines)
      throws IOException {
    OutputStream bytes = compressed ? new GZIPOutputStream(file, 1 << 16) : file;
    var out = new BufferedWriter(new OutputStreamWriter(bytes, StandardCharsets.UTF_8));
    lines.accept(line -> line(out, line));
    out.flush();
    if (bytes instanceof GZIPOutputStream gzip) {
      gzip.finish();
    }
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
