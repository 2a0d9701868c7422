package dev.swarmsim.simulator.container.tool;

import java.util.List;

/** {@code curl} with one URL. It prints no progress meter. */
final class Curl implements NetworkTool {
  private static final String OPTIONS =
      "4 s,silent S,show-error f,fail L,location k,insecure i,include I,head O,remote-name"
          + " o,output= X,request= header,H= user,u= data,d= m,max-time= connect-timeout="
          + " w,write-out=";
  private static final String STATUS = "%{http_code}";

  private final ToolOptions options;
  private final HttpUrl url;
  private final HttpCall call;
  private final long maxNanos;
  private final long connectNanos;
  private final String writeOut;

  Curl(List<String> arguments) {
    options = new ToolOptions(arguments, OPTIONS);
    url = HttpUrl.parse(options.operands(1, 1).getFirst());
    String implied = options.has("data") ? "POST" : "GET";
    call = url.call(options.text("X").orElse(options.has("I") ? "HEAD" : implied), options);
    maxNanos = options.nanos("m").orElse(Long.MAX_VALUE);
    connectNanos = options.nanos("connect-timeout").orElse(ToolStep.CONNECT_TIMEOUT_NANOS);
    writeOut = options.text("w").orElse("").replace("\\n", "\n");
    ToolOptions.require(!writeOut.replace(STATUS, "").contains("%{"), writeOut);
  }

  @Override
  public String host() {
    return url.host();
  }

  @Override
  public ToolStep step(ContainerNetwork network) {
    List<String> found = network.resolve(host());
    if (found.isEmpty()) {
      return error(6, "Could not resolve host: " + host());
    }
    return switch (network.connect(found.getFirst(), url.port())) {
      case ContainerNetwork.Accepted open ->
          open.roundTripNanos() > Math.min(connectNanos, maxNanos / 2)
              ? timeout()
              : open.server()
                  .apply(call)
                  .map(reply -> received(reply).showing(reply))
                  .orElseGet(() -> error(52, "Empty reply from server"))
                  .after(2 * open.roundTripNanos());
      case ContainerNetwork.Reset reset -> notConnected(7, 0, "Couldn't connect to server");
      case ContainerNetwork.Dropped dropped -> timeout();
    };
  }

  private ToolStep timeout() {
    return maxNanos <= connectNanos
        ? error(
                28,
                "Connection timed out after %s milliseconds".formatted(maxNanos / 1_000_000 + 1))
            .after(maxNanos)
        : notConnected(28, connectNanos, "Timeout was reached");
  }

  private ToolStep notConnected(int code, long nanos, String why) {
    return error(
            code,
            "Failed to connect to %s port %s after %s ms: %s"
                .formatted(host(), url.port(), nanos / 1_000_000, why))
        .after(nanos);
  }

  private ToolStep received(HttpReply reply) {
    if (reply.equals(HttpReply.LOST)) {
      return maxNanos <= ToolStep.RETRANSMIT_TIMEOUT_NANOS
          ? error(
                  28,
                  "Operation timed out after %s milliseconds with 0 bytes received"
                      .formatted(maxNanos / 1_000_000 + 1))
              .after(maxNanos)
          : error(56, "Recv failure: Connection reset by peer")
              .after(ToolStep.RETRANSMIT_TIMEOUT_NANOS);
    }
    String status = Integer.toString(reply.status());
    if (reply.isError() && options.has("f")) {
      return exit(22, status, "The requested URL returned error: " + status);
    }
    String head = options.has("i") || options.has("I") ? reply.head() : "";
    String body = options.has("I") ? "" : reply.body().toStringUtf8();
    return exit(0, status, "")
        .saving(options.text("o").orElse(options.has("O") ? url.fileName() : "-"), head + body);
  }

  private ToolStep error(int code, String message) {
    return exit(code, "000", message);
  }

  private ToolStep exit(int code, String httpStatus, String message) {
    boolean shown = code != 0 && (!options.has("s") || options.has("S"));
    return ToolStep.exit(
        code,
        writeOut.replace(STATUS, httpStatus),
        shown ? "curl: (%s) %s\n".formatted(code, message) : "");
  }
}
