package dev.swarmsim.simulator.docker.flag;

import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The flags for a container's endpoint that {@code run} and {@code network connect} share. */
public final class EndpointOptions {
  @Option(
      names = "--ip",
      paramLabel = "ADDRESS",
      description = "IPv4 address (default: the next free one).")
  private String ipv4 = "";

  @Option(
      names = "--ip6",
      paramLabel = "ADDRESS",
      description = "IPv6 address (default: the next free one).")
  private String ipv6 = "";

  @Option(
      names = "--link",
      paramLabel = "CONTAINER[:ALIAS]",
      description = "Container that it can reach by name.")
  private List<String> links = new ArrayList<>();

  @Option(names = "--link-local-ip", paramLabel = "ADDRESS", description = "Link-local address.")
  private List<String> linkLocal = new ArrayList<>();

  public List<String> links() {
    return links;
  }

  /** Returns the settings of the endpoint, without its links; empty if no flag was given. */
  public JsonObject json(List<String> aliases) {
    var ipam =
        new JsonObject()
            .putIfAny("IPv4Address", ipv4)
            .putIfAny("IPv6Address", ipv6)
            .putIfAny("LinkLocalIPs", linkLocal);
    return new JsonObject().putIfAny("IPAMConfig", ipam.build()).putIfAny("Aliases", aliases);
  }
}
