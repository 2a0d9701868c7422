package dev.swarmsim.simulator.container.tool;

import java.util.List;

/** {@code redis-cli ping}. A server responds with PONG, unless it is known not to be Redis. */
final class RedisPing implements NetworkTool {
  private final String host;
  private final int port;

  RedisPing(List<String> arguments) {
    var options = new ToolOptions(arguments, "h= p= a,pass= user= raw no-auth-warning");
    ToolOptions.require(options.operands(1, 1).getFirst().equalsIgnoreCase("ping"), "ping");
    host = options.text("h").orElse("127.0.0.1");
    port = ToolOptions.count(options.text("p").orElse("6379"));
  }

  @Override
  public String host() {
    return host;
  }

  @Override
  public ToolStep step(ContainerNetwork network) {
    List<String> found = network.resolve(host);
    if (found.isEmpty()) {
      return failure("Name or service not known");
    }
    return switch (network.connect(found.getFirst(), port)) {
      case ContainerNetwork.Accepted open -> response(open).after(open.roundTripNanos());
      case ContainerNetwork.Reset reset -> failure(ToolStep.RESET);
      case ContainerNetwork.Dropped dropped ->
          failure("Connection timed out").after(ToolStep.CONNECT_TIMEOUT_NANOS);
    };
  }

  private static ToolStep response(ContainerNetwork.Accepted open) {
    if (open.server() instanceof KnownServer known && !known.repository().equals("redis")) {
      return ToolStep.exit(1, "", "Error: the server is " + known.repository() + ", not Redis\n");
    }
    return ToolStep.exit(0, "PONG\n", "");
  }

  private ToolStep failure(String why) {
    return ToolStep.exit(
        1, "", "Could not connect to Redis at %s:%s: %s\n".formatted(host, port, why));
  }
}
