package dev.swarmsim.server.kube;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.apiserver.StreamTargets;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.kube.plane.ApiServerProcess;
import dev.swarmsim.simulator.kube.plane.StreamProxy;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The responses to {@code log}, {@code exec} and {@code attach}, which the API server gets from a
 * kubelet.
 *
 * <p>The last two use a WebSocket. The first byte of each message is its channel: 0 to 2 are the
 * standard streams, 3 has the final Status, and 255 closes a channel.
 */
final class PodStreams implements StreamProxy.Reader {

  private final ApiServerProcess process;
  private final HttpRequest http;
  private final boolean log;
  private final CompletableFuture<HttpResponse> response;

  /** What has arrived before the client's connection is ready for it. */
  private final List<Consumer<HttpResponse.BodyWriter>> early = new ArrayList<>();

  private Optional<HttpResponse.BodyWriter> writer = Optional.empty();
  private StreamProxy.Handle handle;
  private long bytesLeft;

  private PodStreams(
      ApiServerProcess process,
      HttpRequest http,
      boolean log,
      CompletableFuture<HttpResponse> response) {
    this.process = process;
    this.http = http;
    this.log = log;
    this.response = response;
    this.bytesLeft = RequestBodies.number(http, "limitBytes").orElse(Long.MAX_VALUE);
  }

  /** Opens the stream of a pod's subresource, or throws an {@link ApiError}. */
  static void open(
      ApiServerProcess process,
      HttpRequest http,
      Tree pod,
      String kind,
      CompletableFuture<HttpResponse> response) {
    boolean log = kind.equals("log");
    if (Pods.node(pod).isEmpty()) {
      if (!log) {
        throw ApiError.badRequest("pod " + pod.name() + " does not have a host assigned");
      }
      response.complete(HttpResponse.empty(204));
      return;
    } else if (!log && http.header("sec-websocket-key").isEmpty()) {
      throw ApiError.badRequest(
          "swarmsim runs exec and attach only over a WebSocket; use a client of version 1.30 or"
              + " later");
    }
    List<String> command = http.query().getOrDefault("command", List.of());
    if (kind.equals("exec") && command.isEmpty()) {
      throw ApiError.badRequest("you must specify at least one command for the container");
    }
    Tree options =
        Tree.of(
            "command",
            command,
            "tty",
            http.flag("tty"),
            "stdin",
            http.flag("stdin"),
            "follow",
            http.flag("follow"),
            "timestamps",
            http.flag("timestamps"),
            "tailLines",
            RequestBodies.number(http, "tailLines").orElse(null),
            "sinceNanos",
            since(http, process.timers().dateNanos()));
    var stream = new PodStreams(process, http, log, response);
    stream.handle =
        process
            .streams()
            .open(
                Pods.node(pod),
                kind,
                StreamTargets.containerId(
                    pod, http.parameter("container").orElse(""), log, http.flag("previous")),
                options,
                process.timers(),
                stream);
  }

  private static long since(HttpRequest http, long nowNanos) {
    try {
      return RequestBodies.number(http, "sinceSeconds")
          .map(seconds -> nowNanos - Times.seconds(seconds))
          .orElseGet(() -> Times.parse(http.parameter("sinceTime").orElse("")));
    } catch (DateTimeException malformed) {
      throw ApiError.badRequest("sinceTime must be a time such as 2026-01-01T00:00:00Z");
    }
  }

  @Override
  public void output(int channel, String text) {
    if (!response.isDone()) {
      response.complete(
          log
              ? new HttpResponse.Streamed(200, "text/plain", this::connected)
              : WebSocketUpgrade.accept(http, this::connected)
                  .with(
                      Map.of(
                          "Sec-WebSocket-Protocol",
                          (http.header("sec-websocket-protocol").orElse("").contains("v5.channel")
                                  ? "v5"
                                  : "v4")
                              + ".channel.k8s.io")));
    }
    byte[] bytes =
        (log ? text : (char) (http.flag("tty") ? 1 : channel) + text)
            .getBytes(StandardCharsets.UTF_8);
    byte[] allowed = Arrays.copyOf(bytes, (int) Math.min(bytes.length, bytesLeft));
    bytesLeft -= allowed.length;
    if (!text.isEmpty()) {
      send(client -> client.write(allowed));
    }
    if (bytesLeft == 0) {
      send(HttpResponse.BodyWriter::end);
    }
  }

  private void send(Consumer<HttpResponse.BodyWriter> action) {
    writer.ifPresentOrElse(action, () -> early.add(action));
  }

  private void connected(HttpResponse.BodyWriter client) {
    writer = Optional.of(client);
    Runnable cancel = process.onExit(client::end);
    client.onClose(() -> {
      cancel.run();
      process.serve(_ -> handle.close());
    });
    client.onInput(message -> {
      // The byte 255 is no UTF-8, and arrives as the replacement character.
      message
          .filter(text -> text.startsWith("\0") || text.startsWith("\uFFFD"))
          .ifPresent(text ->
              process.serve(_ ->
                  handle.input(Optional.of(text.substring(1)).filter(_ -> text.startsWith("\0")))));
      return CompletableFuture.completedFuture(null);
    });
    early.forEach(action -> action.accept(client));
  }

  @Override
  public void lacked(Gap gap) {
    if (gap.stops()) {
      output(2, "swarmsim: " + gap.sentence() + (http.flag("tty") ? "\r\n" : "\n"));
    }
  }

  @Override
  public void ended(int exitCode, String error) {
    Tree status = ApiError.success(Tree.EMPTY);
    if (!error.isEmpty()) {
      ApiResult failure =
          new ApiError(500, "InternalError", "Internal error occurred: " + error).result();
      status = failure.body();
      if (log) {
        response.complete(ResponseFormat.json(failure));
      }
    } else if (exitCode != 0) {
      status =
          new ApiError(
                  500,
                  "NonZeroExitCode",
                  "command terminated with non-zero exit code: " + exitCode,
                  Tree.of(
                      "causes",
                      List.of(
                          Tree.of("reason", "ExitCode", "message", Integer.toString(exitCode)))))
              .result()
              .body();
    }
    output(1, "");
    byte[] last = log ? new byte[0] : ("\3" + status).getBytes(StandardCharsets.UTF_8);
    send(client -> client.write(last));
    send(HttpResponse.BodyWriter::end);
  }
}
