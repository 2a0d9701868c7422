package dev.swarmsim.server.api;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.base.text.json.JsonView;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.Typing;
import dev.swarmsim.simulator.engine.json.ContainerSettings;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A request to attach to a container, over a hijacked connection or a WebSocket. A WebSocket has
 * all three streams, without Docker's frames.
 *
 * @param keys the characters that detach from a TTY; empty for the default
 */
record AttachRequest(EngineCall call, boolean webSocket, String keys) {
  private static final String WEB_SOCKET_GUID = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

  static AttachRequest of(EngineCall call, boolean webSocket) {
    if (webSocket
        && call.request().header("upgrade").filter("websocket"::equalsIgnoreCase).isEmpty()) {
      throw new ApiException(400, "not websocket protocol");
    }
    String given = call.parameter("detachKeys");
    return new AttachRequest(
        call,
        webSocket,
        DetachKeys.parse(given)
            .orElseThrow(
                () -> new ApiException(400, "Invalid detach keys (%s) provided".formatted(given))));
  }

  private boolean has(String stream) {
    return webSocket || call.request().flag(stream);
  }

  CompletableFuture<HttpResponse> respond() {
    return call.node()
        .ask(engine -> {
          Container container = engine.lifecycle().find(call.argument());
          requireAttachable(container);
          ContainerSpec spec = container.task().getSpec().getContainer();
          boolean raw = spec.getTty() || webSocket;
          Consumer<HttpResponse.BodyWriter> source;
          if (has("stdin") && call.request().flag("stream") && spec.getOpenStdin()) {
            source =
                outlet ->
                    Responses.ignore(
                        call.node().ask(now -> listen(now, container, reader(outlet, raw))));
          } else {
            engine.lifecycle().reportAttach(container.id());
            source =
                LogStream.attached(
                    call, container, engine.logs(container.id()).size(), raw, this::has);
          }
          return webSocket ? accepted(source) : LogStream.hijacked(call, raw, source);
        });
  }

  private StreamReader reader(HttpResponse.BodyWriter outlet, boolean raw) {
    return new StreamReader(outlet, raw, has("stdout"), has("stderr"));
  }

  private void requireAttachable(Container container) {
    if (container.state() == Container.State.PAUSED) {
      throw new ApiException(
          409,
          "container %s is paused, unpause the container before attach".formatted(call.argument()));
    } else if (container.state() == Container.State.RESTARTING) {
      throw new ApiException(
          409,
          "container %s is restarting, wait until the container is running"
              .formatted(call.argument()));
    }
  }

  /** Attaches to the output and the standard input of a container. */
  private Typing listen(Engine engine, Container container, StreamReader reader) {
    JsonView config = ContainerSettings.of(container).config();
    boolean terminal = config.flag("Tty");
    if (call.request().flag("logs") && ContainerSettings.of(container).keepsLog()) {
      engine
          .logEntries(container.id())
          .forEach(entry -> reader.printed(entry.text(terminal), entry.line().error()));
    }
    Typing typing = engine.lifecycle().attach(container.id(), reader);
    HttpResponse.BodyWriter outlet = reader.outlet();
    // Otherwise the end of the input only detaches the client.
    boolean closes = config.flag("StdinOnce") && !terminal;
    outlet.onInput(
        new TypedInput(
            outlet,
            reader,
            typing::type,
            closes ? typing::end : outlet::end,
            Optional.of(new DetachKeys(keys, outlet::end)).filter(_ -> terminal)));
    return typing;
  }

  /** Returns the server's half of the handshake (RFC 6455, section 4.2.2). */
  private HttpResponse accepted(Consumer<HttpResponse.BodyWriter> source) {
    String key = call.request().header("sec-websocket-key").orElse("") + WEB_SOCKET_GUID;
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-1").digest(key.getBytes(StandardCharsets.UTF_8));
      return new HttpResponse.Streamed(
          101,
          "application/octet-stream",
          Map.of(
              "Connection", "Upgrade",
              "Upgrade", "websocket",
              "Sec-WebSocket-Accept", Base64.getEncoder().encodeToString(digest)),
          source);
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("every Java platform has SHA-1", impossible);
    }
  }
}
