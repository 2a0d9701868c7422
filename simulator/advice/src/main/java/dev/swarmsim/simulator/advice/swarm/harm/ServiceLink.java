package dev.swarmsim.simulator.advice.swarm.harm;

import dev.swarmsim.simulator.advice.harm.Harm;
import java.util.List;
import java.util.Optional;

/**
 * One way on which requests are meant to reach a service.
 *
 * @param origin where it begins, such as "the published port 80/tcp"; equal before and after a
 *     change
 * @param port of the server's container; 0 if it is unknown
 * @param clients the services through which it leads
 * @param broken why it does not reach the server
 */
record ServiceLink(
    String origin,
    ServiceView server,
    int port,
    List<ServiceView> clients,
    Optional<Harm.Reason> broken) {
  boolean isDead() {
    return broken.filter(reason -> reason.doubt().isEmpty()).isPresent();
  }
}
