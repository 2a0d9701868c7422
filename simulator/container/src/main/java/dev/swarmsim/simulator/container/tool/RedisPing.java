package dev.swarmsim.simulator.container.tool;

import java.util.List;

/** {@code redis-cli ping}. Any server that accepts the connection responds with PONG. */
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
      case ContainerNetwork.Accepted open ->
          ToolStep.exit(0, "PONG\n", "").after(open.roundTripNanos());
      case ContainerNetwork.Reset reset -> failure(ToolStep.RESET);
      case ContainerNetwork.Dropped dropped ->
          failure("Connection timed out").after(ToolStep.CONNECT_TIMEOUT_NANOS);
    };
  }

  private ToolStep failure(String why) {
    return ToolStep.exit(
        1, "", "Could not connect to Redis at %s:%s: %s\n".formatted(host, port, why));
  }
}
