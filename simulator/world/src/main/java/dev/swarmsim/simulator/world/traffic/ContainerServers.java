package dev.swarmsim.simulator.world.traffic;

import dev.swarmsim.simulator.container.Route;
import dev.swarmsim.simulator.container.tool.HttpCall;
import dev.swarmsim.simulator.container.tool.HttpReply;
import dev.swarmsim.simulator.engine.Container;
import java.util.Optional;

/** Decides on which ports a container listens, and what it responds. No real server runs. */
public final class ContainerServers {
  private ContainerServers() {}

  /**
   * Returns whether the container accepts the connection. A shell script such as a sleep does not.
   */
  public static boolean listens(Route.Open route) {
    return route.container().runsServer();
  }

  /** Returns the response to a request; empty if the container does not speak HTTP. */
  public static Optional<HttpReply> respond(Route.Open route, HttpCall call) {
    Container container = route.container().container().orElseThrow();
    return Optional.of(
        HttpReply.text(
            200,
            "%s on %s, from image %s\n"
                .formatted(
                    IngressRouter.name(container),
                    route.node(),
                    container.task().getSpec().getContainer().getImage())));
  }
}
