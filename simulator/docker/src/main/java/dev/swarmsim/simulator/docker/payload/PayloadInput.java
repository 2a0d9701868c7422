package dev.swarmsim.simulator.docker.payload;

import com.google.protobuf.ByteString;
import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;

/** Reads the content of a secret or config from a file or standard input. */
final class PayloadInput {
  static final String STDIN = "-";

  private PayloadInput() {}

  /**
   * Reads the content.
   *
   * @param file a file name, or {@code -}
   * @throws DockerException if the input is empty or the file is missing
   */
  static ByteString read(CommandContext context, String file) {
    boolean fromInput = file.equals(STDIN);
    String source = fromInput ? "STDIN" : file;
    String content =
        fromInput
            ? context.stdin().orElse("")
            : context
                .files()
                .read(file)
                .orElseThrow(() ->
                    DockerException.refusal(
                        "error reading from %s: open %s: no such file or directory"
                            .formatted(file, file)));
    if (content.isEmpty()) {
      throw DockerException.refusal("error reading from " + source + ": data is empty");
    }
    return ByteString.copyFrom(FileContent.bytes(content));
  }
}
