package dev.swarmsim.manual;

import dev.swarmsim.cli.Swarmsim;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.WorldSimulator;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Scanner;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A {@code swarmsim} command for scripts that runs in this JVM, so that each call need not warm up
 * another one. It gets no input, no variables and no working directory: paths must be absolute.
 */
final class ResidentProgram implements AutoCloseable {
  private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

  /** Keeps the machine's other users from running commands. */
  private final String token = UUID.randomUUID().toString();

  /** Writes the command to a new file. */
  ResidentProgram(Path launcher) throws IOException {
    Files.createFile(
        launcher,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    Files.writeString(launcher, script());
    Thread.ofPlatform().daemon().start(this::accept);
  }

  /** Each message ends with NUL. A reply begins with the number of its stream, or x for the end. */
  private String script() {
    return """
    #!/usr/bin/env bash
    LC_ALL=C
    exec 3<>/dev/tcp/%s/%d || exit 70
    printf '%%s\\0' %s $# "$@" >&3
    trap 'printf "stop\\0" >&3' TERM INT
    while IFS= read -r -d '' -u 3 reply; do
      [[ $reply != x* ]] || exit "${reply:1}"
      printf %%s "${reply:1}" >&"${reply:0:1}"
    done
    exit 70
    """
        .formatted(listener.getInetAddress().getHostAddress(), listener.getLocalPort(), token);
  }

  private void accept() {
    try {
      while (true) {
        Socket call = listener.accept();
        Thread.ofPlatform().daemon().start(() -> run(call));
      }
    } catch (IOException closed) {
      // The tests have ended.
    }
  }

  private void run(Socket call) {
    try (call) {
      var messages = new Scanner(call.getInputStream(), StandardCharsets.UTF_8).useDelimiter("\0");
      if (!messages.next().equals(token)) {
        return;
      }
      String[] arguments =
          Stream.generate(messages::next).limit(messages.nextInt()).toArray(String[]::new);
      // It ends when the launcher gets a signal or is gone.
      Thread untilSignal =
          Thread.ofPlatform()
              .daemon()
              .start(() -> {
                boolean _ = messages.hasNext();
              });
      var context =
          new CliContext(
              new TreeMap<>(Map.of("SWARMSIM_FAILURES", "off")),
              false,
              false,
              false,
              InputStream.nullInputStream(),
              () -> !untilSignal.isAlive(),
              "swarmsim");
      int exitCode =
          new Swarmsim(new WorldSimulator(), context)
              .execute(replies(call, '1'), replies(call, '2'), arguments);
      replies(call, 'x').print(exitCode);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static PrintWriter replies(Socket call, char kind) {
    return new PrintWriter(
        new Writer() {
          @Override
          public void write(char[] text, int from, int length) throws IOException {
            String reply = kind + new String(text, from, length) + '\0';
            call.getOutputStream().write(reply.getBytes(StandardCharsets.UTF_8));
          }

          @Override
          public void flush() {}

          @Override
          public void close() {}
        });
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
