package dev.swarmsim.cli.operate.remote;

import dev.swarmsim.simulator.engine.imported.ImportException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A connection through {@code ssh HOST docker system dial-stdio}, with the user's own ssh program
 * and settings.
 */
final class SshStream implements EngineStream {
  private static final Pattern URL =
      Pattern.compile(
          "(?:(?<user>\\w[\\w.@-]*)@)?(?:(?<host>\\w[\\w.-]*)|\\[(?<ipv6>[\\p{XDigit}:.]+)])(?::(?<port>\\d{1,5}))?(?:/|(?<socket>/[\\w./-]+))?");

  private final Process process;
  private final CompletableFuture<String> lastError = new CompletableFuture<>();

  /** Connects to {@code [USER@]HOST[:PORT][/SOCKET]}. */
  SshStream(String address, Map<String, String> environment) throws IOException {
    List<String> command = arguments(address);
    command.addFirst(program(environment));
    var builder = new ProcessBuilder(command);
    builder.environment().putAll(environment);
    this.process = builder.start();
    Thread.ofPlatform().daemon().start(this::readErrors);
  }

  private static List<String> arguments(String address) {
    Matcher url = URL.matcher(address);
    if (!url.matches()) {
      throw new ImportException("expected ssh://[USER@]HOST[:PORT][/SOCKET], without a password");
    }
    var words = new ArrayList<>(List.of("-T"));
    Optional.ofNullable(url.group("user")).ifPresent(user -> words.addAll(List.of("-l", user)));
    Optional.ofNullable(url.group("port")).ifPresent(port -> words.addAll(List.of("-p", port)));
    words.addAll(List.of("--", url.group(url.group("host") == null ? "ipv6" : "host"), "docker"));
    Optional.ofNullable(url.group("socket"))
        .ifPresent(socket -> words.add("--host=unix://" + socket));
    words.addAll(List.of("system", "dial-stdio"));
    return words;
  }

  private static String program(Map<String, String> environment) throws IOException {
    return ProgramPath.find("ssh", environment)
        .orElseThrow(() -> new IOException("there is no ssh program on the PATH"));
  }

  private void readErrors() {
    try (BufferedReader errors = process.errorReader()) {
      lastError.complete(
          errors.lines().filter(line -> !line.isBlank()).reduce("", (_, later) -> later));
    } catch (IOException | UncheckedIOException closed) {
      lastError.complete("");
    }
  }

  @Override
  public InputStream in() {
    return process.getInputStream();
  }

  @Override
  public OutputStream out() {
    return process.getOutputStream();
  }

  @Override
  public Optional<String> failure() {
    return Optional.of(lastError.completeOnTimeout("", 2, TimeUnit.SECONDS).join())
        .filter(line -> !line.isEmpty())
        .map(line -> "ssh ended: " + line);
  }

  @Override
  public void close() {
    process.destroy();
  }
}
