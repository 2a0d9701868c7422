package dev.swarmsim.cli.browser;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** One headless Chromium for all tests of a JVM, controlled through the DevTools protocol. */
final class Chromium implements WebSocket.Listener {
  static final long TIMEOUT_SECONDS = 120;
  private static final String LISTENING = "DevTools listening on ";
  private static Chromium shared;

  private final Map<Long, CompletableFuture<Map<?, ?>>> calls = new ConcurrentHashMap<>();
  private final Map<String, Consumer<Map<?, ?>>> listeners = new ConcurrentHashMap<>();
  private final StringBuilder received = new StringBuilder();
  private final Process process;
  private final WebSocket socket;
  private long lastId;

  private Chromium(Path program) throws IOException {
    Path profile = Files.createTempDirectory("swarmsim-chromium-");
    var command =
        new ArrayList<>(
            List.of(
                program.toString(),
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--disable-extensions",
                "--no-startup-window",
                "--remote-debugging-port=0",
                "--user-data-dir=" + profile));
    if (System.getProperty("user.name").equals("root")) {
      command.add("--no-sandbox"); // Chromium does not start as root without it.
    }
    process = new ProcessBuilder(command).redirectErrorStream(true).start();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(profile)));
    var address = new CompletableFuture<URI>();
    Thread.ofPlatform().daemon().start(() -> readOutput(address));
    socket =
        HttpClient.newHttpClient()
            .newWebSocketBuilder()
            .buildAsync(address.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join(), this)
            .join();
  }

  /** Returns the browser; skips the test if none is on the PATH. */
  static synchronized Chromium shared() {
    if (shared == null) {
      Optional<Path> program =
          Pattern.compile(File.pathSeparator)
              .splitAsStream(System.getenv("PATH"))
              .flatMap(directory ->
                  Stream.of("chromium", "chromium-browser", "google-chrome")
                      .map(name -> Path.of(directory, name)))
              .filter(Files::isExecutable)
              .findFirst();
      Assumptions.assumeTrue(program.isPresent(), "Chromium is not installed");
      try {
        shared = new Chromium(program.get());
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
    }
    return shared;
  }

  private void readOutput(CompletableFuture<URI> address) {
    var output = new StringBuilder();
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        output.append(line).append('\n');
        if (line.startsWith(LISTENING)) {
          address.complete(URI.create(line.substring(LISTENING.length())));
        }
      }
      address.completeExceptionally(new IOException("Chromium ended:\n" + output));
    } catch (IOException closed) {
      address.completeExceptionally(closed);
    }
  }

  private void stop(Path profile) {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly().onExit().join();
    try (Stream<Path> files = Files.walk(profile)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    } catch (IOException left) {
      // Harmless: the directory is temporary.
    }
  }

  /** Returns the processor time of all of Chromium's processes. */
  Duration processorTime() {
    return Stream.concat(Stream.of(process.toHandle()), process.descendants())
        .flatMap(one -> one.info().totalCpuDuration().stream())
        .reduce(Duration.ZERO, Duration::plus);
  }

  /** Calls a method of a page's session, or of the browser if the session is empty. */
  Map<?, ?> call(String session, String method, Map<String, ?> parameters) {
    var reply = new CompletableFuture<Map<?, ?>>();
    synchronized (this) {
      calls.put(++lastId, reply);
      socket
          .sendText(
              Json.compact(
                  new JsonObject()
                      .put("id", lastId)
                      .putIfAny("sessionId", session)
                      .put("method", method)
                      .put("params", parameters)
                      .build()),
              true)
          .join();
    }
    Map<?, ?> message = reply.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    if (message.get("result") instanceof Map<?, ?> result) {
      return result;
    }
    throw new IllegalStateException(method + ": " + message.get("error"));
  }

  void listen(String session, Consumer<Map<?, ?>> listener) {
    listeners.put(session, listener);
  }

  @Override
  public CompletionStage<?> onText(WebSocket from, CharSequence text, boolean last) {
    received.append(text);
    if (last) {
      var message = (Map<?, ?>) Json.parse(received.toString());
      received.setLength(0);
      if (message.get("id") instanceof Long id) {
        calls.remove(id).complete(message);
      } else if (message.get("sessionId") instanceof String session) {
        listeners.getOrDefault(session, _ -> {}).accept(message);
      }
    }
    return WebSocket.Listener.super.onText(from, text, last);
  }
}
