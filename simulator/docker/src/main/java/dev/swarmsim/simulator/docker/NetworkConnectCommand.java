package dev.swarmsim.simulator.docker;

import dev.swarmsim.simulator.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Connects a container to a network. */
@Command(
    name = "docker network connect",
    customSynopsis = "docker network connect [OPTIONS] NETWORK CONTAINER",
    description = "Connect a container to a network")
final class NetworkConnectCommand extends DockerCommand {
  @Option(names = "--alias", paramLabel = "NAME", description = "Another name on this network.")
  private List<String> aliases = new ArrayList<>();

  @Option(
      names = "--ip",
      paramLabel = "IP",
      description = "IPv4 address (default: the next free one).")
  private String address = "";

  @Override
  ArgumentCount argumentCount() {
    return ArgumentCount.exactly(2);
  }

  @Override
  CompletableFuture<Void> run(Session session) {
    var endpoint = new JsonObject().putIfAny("Aliases", List.copyOf(aliases));
    if (!address.isEmpty()) {
      endpoint.put("IPAMConfig", Map.of("IPv4Address", address));
    }
    return session
        .engine()
        .life()
        .connect(arguments().get(0), arguments().get(1), endpoint.build());
  }
}
