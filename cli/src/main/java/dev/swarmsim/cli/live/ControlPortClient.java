package dev.swarmsim.cli.live;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.server.control.SimulationControlApi;
import dev.swarmsim.simulator.base.text.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** HTTP client for the control port of a served swarm, with the {@code --control} option. */
final class ControlPortClient {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final long POLL_MILLIS = 100;

  /** After so many polls, a response counts as slow. */
  private static final int SLOW_POLLS = 20;

  @Option(
      names = "--control",
      paramLabel = "HOST:PORT",
      defaultValue = "127.0.0.1:2374",
      description = "Control address of the served cluster (default: 127.0.0.1:2374).")
  private String control;

  private final BooleanSupplier interrupted;
  private final String program;

  /** Callback for a response that has not arrived after {@link #SLOW_POLLS}. */
  private interface SlowResponse {
    void explain() throws InterruptedException;
  }

  /**
   * @param context reports Ctrl-C, which ends the wait for a response
   */
  ControlPortClient(CliContext context) {
    this.interrupted = context.interrupted();
    this.program = context.command();
  }

  /**
   * Sends a POST request.
   *
   * @return the response body
   * @throws UserErrorException if the swarm rejects the request or is unreachable
   */
  String post(String path, String body) throws InterruptedException {
    return posted(path, body, () -> {}).body().stripTrailing();
  }

  /**
   * Runs a docker or kubectl command, which ends only if virtual time passes.
   *
   * @param notes receives a line if the command waits for a paused cluster
   */
  String command(String path, String body, Consumer<String> notes) throws InterruptedException {
    return posted(
            path,
            body,
            () -> {
              if (Json.parse(get("/state?cut=managers")) instanceof Map<?, ?> state
                  && "0".equals(state.get("speed"))) {
                notes.accept(
                    "waiting, because the cluster is paused; in another terminal, run: %s live resume --control %s"
                        .formatted(program, control));
              }
            })
        .body();
  }

  private HttpResponse<String> posted(String path, String body, SlowResponse slow)
      throws InterruptedException {
    return send(request(path).POST(HttpRequest.BodyPublishers.ofString(body)).build(), slow);
  }

  /** Runs a step of a scenario. Returns what it has done, or the step itself if that is unknown. */
  List<String> step(String step) throws InterruptedException {
    HttpResponse<String> response = posted("/step", step, () -> {});
    return response
        .headers()
        .firstValue(SimulationControlApi.EFFECTS)
        .map(effects -> URLDecoder.decode(effects, StandardCharsets.UTF_8))
        .orElseGet(response::body)
        .lines()
        .toList();
  }

  /** Sends a GET request and returns the response body. */
  String get(String path) throws InterruptedException {
    return send(request(path).GET().build(), () -> {}).body().stripTrailing();
  }

  /** URL-encodes a query value. */
  static String urlEncode(String word) {
    return URLEncoder.encode(word, StandardCharsets.UTF_8);
  }

  private HttpRequest.Builder request(String path) {
    try {
      return HttpRequest.newBuilder(URI.create("http://" + control + path)).timeout(TIMEOUT);
    } catch (IllegalArgumentException malformed) {
      throw error("--control must be HOST:PORT, not \"" + control + "\"");
    }
  }

  private HttpResponse<String> send(HttpRequest request, SlowResponse slow)
      throws InterruptedException {
    HttpResponse<String> response;
    try (var client = HttpClient.newHttpClient()) {
      response = await(client, request, slow);
    } catch (HttpTimeoutException late) {
      throw error(
          "no response from %s for %d minutes; if the cluster is paused, run: swarmsim live resume"
              .formatted(control, TIMEOUT.toMinutes()));
    } catch (IOException unreachable) {
      throw error(
          "cannot reach a served cluster at %s; start one with: swarmsim serve".formatted(control));
    }
    if (response.statusCode() != 200) {
      // Messages from the scenario reader already start with "error:".
      throw error(response.body().strip().replaceFirst("^error: ", ""));
    }
    return response;
  }

  private HttpResponse<String> await(HttpClient client, HttpRequest request, SlowResponse slow)
      throws IOException, InterruptedException {
    CompletableFuture<HttpResponse<String>> response =
        client.sendAsync(request, HttpResponse.BodyHandlers.ofString());
    for (int polls = 1; ; polls++) {
      try {
        return response.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
      } catch (TimeoutException notYet) {
        if (interrupted.getAsBoolean()) {
          client.shutdownNow();
          throw new UserErrorException(
              ExitCode.INTERRUPTED, "interrupted; the cluster still executes the command");
        }
        if (polls == SLOW_POLLS) {
          slow.explain();
        }
      } catch (ExecutionException failure) {
        throw failure.getCause() instanceof IOException ioError
            ? ioError
            : new IOException(failure);
      }
    }
  }

  private static UserErrorException error(String message) {
    return new UserErrorException(ExitCode.USAGE, message);
  }
}
