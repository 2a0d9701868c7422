package dev.swarmsim.simulator.container.tool;

import java.util.List;

/** BusyBox's {@code wget} with one URL. It prints no progress bar. */
final class Wget implements NetworkTool {
  private final ToolOptions options;
  private final HttpUrl url;
  private final HttpCall call;
  private final long timeoutNanos;

  Wget(List<String> arguments) {
    options =
        new ToolOptions(
            arguments,
            "q,quiet S,server-response spider no-verbose no-check-certificate O,output-document="
                + " T,timeout= t,tries= header= data,post-data=");
    url = HttpUrl.parse(options.operands(1, 1).getFirst());
    call = url.call(options.has("data") ? "POST" : "GET", options);
    timeoutNanos = options.nanos("T").orElse(ToolStep.CONNECT_TIMEOUT_NANOS);
  }

  @Override
  public String host() {
    return url.host();
  }

  @Override
  public ToolStep step(ContainerNetwork network) {
    List<String> found = network.resolve(host());
    if (found.isEmpty()) {
      return error("", "bad address '%s'".formatted(url.authority()));
    }
    String address = found.getFirst();
    String log =
        progress("Connecting to %s (%s:%s)".formatted(url.authority(), address, url.port()));
    ToolStep timeout = error(log, "download timed out").after(timeoutNanos);
    return switch (network.connect(address, url.port())) {
      case ContainerNetwork.Accepted open ->
          open.roundTripNanos() > timeoutNanos
              ? timeout
              : open.server()
                  .apply(call)
                  .map(reply ->
                      reply.equals(HttpReply.LOST) ? timeout : received(log, reply).showing(reply))
                  .orElseGet(() -> error(log, "error getting response"))
                  .after(2 * open.roundTripNanos());
      case ContainerNetwork.Reset reset ->
          error(log, "can't connect to remote host (%s): %s".formatted(address, ToolStep.RESET));
      case ContainerNetwork.Dropped dropped -> timeout;
    };
  }

  @Override
  public boolean printsHeaders() {
    return options.has("S");
  }

  private ToolStep received(String connecting, HttpReply reply) {
    // After an error's status line, BusyBox reads no header.
    String head = reply.isError() ? reply.statusLine() : reply.head();
    String log = connecting + (printsHeaders() ? head.indent(2) : "");
    if (reply.isError()) {
      return error(log, "server returned error: " + reply.statusLine());
    }
    if (options.has("spider")) {
      return ToolStep.exit(0, "", log + progress("remote file exists"));
    }
    String path = options.text("O").orElse(url.fileName());
    String saved =
        path.equals("-")
            ? "writing to stdout\nwritten to stdout"
            : "saving to '%s'\n'%s' saved".formatted(path, path);
    return ToolStep.exit(0, "", log + progress(saved)).saving(path, reply.body().toStringUtf8());
  }

  private String progress(String line) {
    return options.has("q") ? "" : line + "\n";
  }

  private static ToolStep error(String log, String message) {
    return ToolStep.exit(1, "", log + "wget: " + message + "\n");
  }
}
