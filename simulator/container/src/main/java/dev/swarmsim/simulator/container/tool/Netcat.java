package dev.swarmsim.simulator.container.tool;

import java.util.List;

/** {@code nc -z HOST PORT}: tests whether a TCP port accepts connections. */
final class Netcat implements NetworkTool {
  private final String host;
  private final int port;
  private final boolean verbose;
  private final long timeoutNanos;

  Netcat(List<String> arguments) {
    var options = new ToolOptions(arguments, "z v w=");
    ToolOptions.require(options.has("z"), "a connection without -z");
    host = options.operands(2, 2).getFirst();
    port = ToolOptions.count(options.operands().getLast());
    verbose = options.has("v");
    timeoutNanos = options.nanos("w").orElse(ToolStep.CONNECT_TIMEOUT_NANOS);
  }

  @Override
  public String host() {
    return host;
  }

  @Override
  public ToolStep step(ContainerNetwork network) {
    List<String> found = network.resolve(host);
    if (found.isEmpty()) {
      return ToolStep.exit(1, "", "nc: bad address '%s'\n".formatted(host));
    }
    String peer = "%s (%s:%s)".formatted(host, found.getFirst(), port);
    return switch (network.connect(found.getFirst(), port)) {
      case ContainerNetwork.Accepted open -> exit(0, peer + " open").after(open.roundTripNanos());
      case ContainerNetwork.Reset reset -> exit(1, "nc: " + peer + ": " + ToolStep.RESET);
      case ContainerNetwork.Dropped dropped ->
          exit(1, "nc: " + peer + ": Operation timed out").after(timeoutNanos);
    };
  }

  private ToolStep exit(int status, String message) {
    return ToolStep.exit(status, "", verbose ? message + "\n" : "");
  }
}
