package dev.swarmsim.cli;

import dev.swarmsim.cli.text.LineFeedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * UTF-8 output file for a report. It is opened before the run, so that a bad path fails early; its
 * old content stays until the first write.
 */
final class ReportFile extends LineFeedWriter {
  private final Path path;
  private final Target target;

  private ReportFile(Path path, Target target) {
    super(new OutputStreamWriter(target, StandardCharsets.UTF_8));
    this.path = path;
    this.target = target;
  }

  static ReportFile open(Path path) throws IOException {
    Path directory = path.getParent();
    if (directory != null && !Files.exists(directory)) {
      Files.createDirectories(directory);
    }
    FileChannel channel =
        FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    return new ReportFile(path, new Target(channel, Files.isRegularFile(path)));
  }

  /**
   * {@inheritDoc}
   *
   * @throws UserErrorException if not all of it could be written
   */
  @Override
  public void close() {
    super.close();
    if (target.failure.isPresent()) {
      throw ReportSink.error(path, target.failure.get().getMessage());
    }
  }

  /** Stores the first I/O error, which {@code PrintWriter} would swallow. */
  private static final class Target extends OutputStream {
    private final FileChannel channel;
    private final OutputStream out;
    private boolean replaces;
    private Optional<IOException> failure = Optional.empty();

    /**
     * @param replaces whether to truncate the file before the first write
     */
    Target(FileChannel channel, boolean replaces) {
      this.channel = channel;
      this.out = Channels.newOutputStream(channel);
      this.replaces = replaces;
    }

    @Override
    public void write(int one) throws IOException {
      write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      try {
        if (replaces) {
          channel.truncate(0);
          replaces = false;
        }
        out.write(bytes, offset, length);
      } catch (IOException failed) {
        failure = failure.or(() -> Optional.of(failed));
        throw failed;
      }
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }
}
