package dev.swarmsim.simulator.campaign;

import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.base.stored.StoredLines;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A campaign's results file: JSON lines with checksums, first a {@link LogHeader}, then one line
 * per run.
 *
 * <p>Each line is written before the next run starts, so a killed process loses no finished run. A
 * different build that resumes the campaign adds its own header, as does a change of seeds.
 */
public final class ResultLog implements AutoCloseable {
  /** Name of the file in the output directory. */
  public static final String FILE = "results.jsonl";

  private final OutputStream out;

  /** Receives the contents of a file, in order. */
  public interface Lines {
    /**
     * Receives a run.
     *
     * @param build the build that produced it
     */
    void run(CampaignRun run, Build build);

    /**
     * Receives the header of the following runs: at the start, and whenever the build or the plan
     * changes.
     *
     * @throws IOException to stop reading
     */
    default void header(LogHeader header) throws IOException {}

    /**
     * Reports a damaged line, whose run is lost.
     *
     * @param number line number, from 1
     * @throws IOException to stop reading
     */
    default void damaged(long number) throws IOException {
      throw new IOException("line " + number + " is damaged");
    }
  }

  private ResultLog(OutputStream out) {
    this.out = out;
  }

  /**
   * Creates a new file.
   *
   * @throws IOException if it cannot be written or already exists; results may have taken hours and
   *     are never overwritten
   */
  public static ResultLog create(Path file, LogHeader header) throws IOException {
    var log =
        new ResultLog(
            Files.newOutputStream(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE));
    log.line(header.toJson());
    return log;
  }

  /**
   * Opens a file for appending, even one from another build. Removes a truncated last line.
   *
   * @param header header of the resuming campaign
   * @param sameScenarios whether to treat scenarios that cannot be compared as equal
   * @param earlier receives the existing contents
   * @throws IOException if the file cannot be read or belongs to different scenarios
   */
  public static ResultLog resume(Path file, LogHeader header, boolean sameScenarios, Lines earlier)
      throws IOException {
    var reader =
        new Reader(
            new Lines() {
              @Override
              public void run(CampaignRun run, Build build) {
                earlier.run(run, build);
              }

              @Override
              public void header(LogHeader found) throws IOException {
                found.checkResumedBy(header, sameScenarios);
                earlier.header(found);
              }

              @Override
              public void damaged(long number) throws IOException {
                earlier.damaged(number);
              }
            });
    reader.read(file);
    if (reader.cutOffAt.isPresent()) {
      try (FileChannel bytes = FileChannel.open(file, StandardOpenOption.WRITE)) {
        bytes.truncate(reader.cutOffAt.getAsLong());
      }
    }
    var log = new ResultLog(Files.newOutputStream(file, StandardOpenOption.APPEND));
    if (!endsWithLine(file)) {
      log.line("");
    }
    if (reader
        .header
        .filter(known ->
            !known.build().isOtherThan(header.build()) && known.plan().equals(header.plan()))
        .isEmpty()) {
      log.line(header.toJson());
    }
    return log;
  }

  private static boolean endsWithLine(Path file) throws IOException {
    try (SeekableByteChannel bytes = Files.newByteChannel(file)) {
      if (bytes.size() == 0) {
        return true;
      }
      var last = ByteBuffer.allocate(1);
      return bytes.position(bytes.size() - 1).read(last) == 1 && last.get(0) == '\n';
    }
  }

  /**
   * Streams a file, which may be larger than memory. Skips any line, even the first, that was
   * truncated because the writer was killed.
   *
   * @throws IOException if it cannot be read, or does not begin with a header
   */
  public static void read(Path file, Lines receiver) throws IOException {
    new Reader(receiver).read(file);
  }

  /** Reads one file. */
  private static final class Reader {
    private final Lines receiver;
    private Optional<LogHeader> header = Optional.empty();
    private OptionalLong cutOffAt = OptionalLong.empty();

    Reader(Lines receiver) {
      this.receiver = receiver;
    }

    void read(Path file) throws IOException {
      try (StoredLines lines = StoredLines.open(file)) {
        Optional<StoredLines.Line> first = lines.next();
        boolean cutOff =
            first.filter(line -> line.state() == StoredLines.State.CUT_OFF).isPresent();
        Optional<StoredLines.Line> line = lines.next();
        if (line.isEmpty() && (first.isEmpty() || cutOff)) {
          // The writer was killed before it finished the header.
          cutOffAt = OptionalLong.of(0);
          return;
        }
        begin(first);
        while (line.isPresent()) {
          // Only a truncated last line needs to be removed.
          cutOffAt = OptionalLong.empty();
          switch (line.get().state()) {
            case WHOLE -> whole(line.get());
            case DAMAGED -> receiver.damaged(line.get().number());
            case CUT_OFF -> cutOffAt = OptionalLong.of(lines.lineBegan());
          }
          line = lines.next();
        }
      }
    }

    private void begin(Optional<StoredLines.Line> first) throws IOException {
      String text = first.map(StoredLines.Line::text).orElse("");
      Optional<LogHeader> found =
          first
              .filter(line -> line.state() == StoredLines.State.WHOLE)
              .flatMap(_ -> LogHeader.ofJson(text));
      if (found.isEmpty() && text.contains("\"scenarios\":")) {
        throw new IOException(
            "the header in line 1 is damaged; replace it with the first line of another"
                + " results file of the same campaign");
      }
      header(
          found.orElseThrow(
              () -> new IOException("not a results file that this version of swarmsim can read")));
    }

    private void header(LogHeader found) throws IOException {
      header = Optional.of(found);
      receiver.header(found);
    }

    private void whole(StoredLines.Line line) throws IOException {
      Optional<CampaignRun> run =
          CampaignRun.ofJson(line.text())
              .filter(
                  known -> header.orElseThrow().scenarios().containsKey(known.result().scenario()));
      if (run.isPresent()) {
        receiver.run(run.get(), header.orElseThrow().build());
        return;
      }
      Optional<LogHeader> another = LogHeader.ofJson(line.text());
      if (another.isPresent()) {
        header(another.get());
      } else {
        receiver.damaged(line.number());
      }
    }
  }

  /** Appends a run. */
  public void add(CampaignRun run) throws IOException {
    line(run.toStoredLine());
  }

  private void line(String text) throws IOException {
    out.write((text + "\n").getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
