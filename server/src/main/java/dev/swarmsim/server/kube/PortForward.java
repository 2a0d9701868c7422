package dev.swarmsim.server.kube;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.http.SpdyTunnel;
import dev.swarmsim.simulator.kube.plane.ApiServerProcess;
import dev.swarmsim.simulator.kube.plane.StreamProxy;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * One session of {@code kubectl port-forward}, over SPDY or SPDY inside a WebSocket. Containers
 * understand only whole HTTP requests, so each is a stream of its own to the pod's kubelet.
 */
record PortForward(ApiServerProcess process, Tree pod) implements SpdyTunnel.Target {
  private static final String PROTOCOL = "portforward.k8s.io";
  private static final String TUNNEL = "SPDY/3.1+" + PROTOCOL;

  /** Returns the response that upgrades the connection, or throws an {@link ApiError}. */
  static HttpResponse open(ApiServerProcess process, HttpRequest http, Tree pod) {
    Consumer<HttpResponse.BodyWriter> source = new PortForward(process, pod)::connected;
    if (Pods.node(pod).isEmpty()) {
      throw ApiError.badRequest("pod " + pod.name() + " does not have a host assigned");
    } else if (WebSocketUpgrade.isRequested(http)
        && http.header("sec-websocket-protocol").orElse("").contains(TUNNEL)) {
      return WebSocketUpgrade.accept(http, source).with(Map.of("Sec-WebSocket-Protocol", TUNNEL));
    } else if (http.header("upgrade").orElse("").equals("SPDY/3.1")) {
      return new HttpResponse.Streamed(
          101,
          "application/octet-stream",
          Map.of(
              "Upgrade",
              "SPDY/3.1",
              "Connection",
              "Upgrade",
              "X-Stream-Protocol-Version",
              PROTOCOL),
          source);
    }
    throw ApiError.badRequest("swarmsim forwards ports only over SPDY, as kubectl asks for it");
  }

  private void connected(HttpResponse.BodyWriter client) {
    var tunnel = new SpdyTunnel(client, this);
    client.onClose(process.onExit(client::end));
    client.onInput(input -> {
      process.serve(_ -> input.ifPresentOrElse(tunnel::received, client::end));
      return CompletableFuture.completedFuture(null);
    });
  }

  @Override
  public void opened(SpdyTunnel.Connection connection) {
    forward(connection, Tree.EMPTY);
  }

  @Override
  public void requested(
      SpdyTunnel.Connection connection,
      String method,
      String target,
      SortedMap<String, String> headers,
      String body) {
    forward(
        connection,
        Tree.of("method", method, "target", target, "headers", Tree.from(headers), "body", body));
  }

  /** Sends a request; the empty one only tests that the port is open. */
  private void forward(SpdyTunnel.Connection connection, Tree request) {
    var reader =
        new StreamProxy.Reader() {
          @Override
          public void output(int channel, String text) {
            connection.write(text);
          }

          @Override
          public void ended(int exitCode, String error) {
            connection.done(
                error.isEmpty()
                    ? ""
                    : "error forwarding port %d to pod %s, uid %s: %s"
                        .formatted(connection.port(), pod.name(), pod.uid(), error));
          }
        };
    var _ =
        process
            .streams()
            .open(
                Pods.node(pod),
                "forward",
                pod.uid(),
                request.put("port", connection.port()),
                process.timers(),
                reader);
  }
}
