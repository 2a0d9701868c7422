package dev.swarmsim.cli;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Standard output that stores its first I/O error, which {@code PrintWriter} would swallow. */
final class StandardOutput extends OutputStream {
  /** Mask for the file type in a Unix mode ({@code S_IFMT}). */
  private static final int KIND = 0170000;

  private static final int PIPE = 0010000;
  private static final int SOCKET = 0140000;

  private final OutputStream stream;
  private Optional<IOException> failure = Optional.empty();

  StandardOutput() {
    this(new FileOutputStream(FileDescriptor.out));
  }

  StandardOutput(OutputStream stream) {
    this.stream = stream;
  }

  @Override
  public void write(int octet) throws IOException {
    write(new byte[] {(byte) octet}, 0, 1);
  }

  @Override
  public void write(byte[] octets, int from, int length) throws IOException {
    try {
      stream.write(octets, from, length);
    } catch (IOException broken) {
      failure = failure.or(() -> Optional.of(broken));
      throw broken;
    }
  }

  /**
   * Returns why output was lost; empty if none was, or if a reader such as head closed the pipe.
   */
  Optional<String> loss() {
    return failure.isEmpty() || isPipe() ? Optional.empty() : failure.map(IOException::getMessage);
  }

  /** Returns whether the output is a pipe or socket; true if unknown, as on Windows. */
  private static boolean isPipe() {
    try {
      int kind = (int) Files.getAttribute(Path.of("/dev/stdout"), "unix:mode") & KIND;
      return kind == PIPE || kind == SOCKET;
    } catch (IOException | UnsupportedOperationException | IllegalArgumentException unknown) {
      return true;
    }
  }
}
