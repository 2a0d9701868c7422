package dev.swarmsim.cli.output;

import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.cli.text.LineFeedWriter;
import dev.swarmsim.simulator.base.stored.ReplacedFile;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * UTF-8 output file for a report. It is opened before the run, so that a bad path fails early; its
 * old content stays until {@link #commit}.
 */
public final class ReportFile extends LineFeedWriter {
  private final Path path;
  private final Target target;

  private ReportFile(Path path, Target target) {
    super(new OutputStreamWriter(target, StandardCharsets.UTF_8));
    this.path = path;
    this.target = target;
  }

  static ReportFile open(Path path, boolean ownerOnly) throws IOException {
    Path directory = path.getParent();
    if (directory != null && !Files.exists(directory)) {
      Files.createDirectories(directory);
    }
    return new ReportFile(path, new Target(ReplacedFile.open(path, ownerOnly)));
  }

  /**
   * Replaces the file with the report, which is complete.
   *
   * @throws UserErrorException if not all of it could be written
   */
  public void commit() {
    flush();
    try {
      if (target.failure.isPresent()) {
        throw target.failure.get();
      }
      target.file.commit();
    } catch (IOException failed) {
      throw ReportSink.error(path, IoErrorText.of(failed));
    }
  }

  /** Stores the first I/O error, which {@code PrintWriter} would swallow. */
  private static final class Target extends OutputStream {
    private final ReplacedFile file;
    private Optional<IOException> failure = Optional.empty();

    Target(ReplacedFile file) {
      this.file = file;
    }

    @Override
    public void write(int one) throws IOException {
      write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      try {
        file.write(bytes, offset, length);
      } catch (IOException failed) {
        failure = failure.or(() -> Optional.of(failed));
        throw failed;
      }
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }
}
