package dev.swarmsim.scheduler.mesh;

import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.model.EndpointSpec;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.VirtualIp;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Docker's embedded DNS resolver. A service name resolves to the virtual IP or, in round-robin
 * mode, to the task addresses; {@code tasks.NAME} always resolves to the latter. Aliases and
 * container names resolve too. Only networks shared by the client and the service count, excluding
 * ingress.
 *
 * <p>As in Docker, a service without running tasks does not resolve.
 */
public final class Dns {
  private static final String TASKS = "tasks.";

  private Dns() {}

  /**
   * Resolves a name for a container.
   *
   * @param known the running tasks known to its node, in the order used for the result
   * @param client the container's own task
   * @param name the name; case-insensitive
   * @return addresses without prefix length; empty if the name is unknown
   */
  public static List<String> resolve(List<Task> known, Task client, String name) {
    String query = name.toLowerCase(Locale.ROOT);
    for (NetworkAttachment attachment : client.getNetworksList()) {
      if (hasDns(attachment.getNetwork())) {
        List<String> found = onNetwork(known, attachment.getNetwork().getId(), query);
        if (!found.isEmpty()) {
          return found;
        }
      }
    }
    return List.of();
  }

  private static boolean hasDns(Network network) {
    return !Networks.isIngress(network) && !Networks.isNodeLocal(network.getSpec());
  }

  private static List<String> onNetwork(List<Task> known, String networkId, String query) {
    boolean each = query.startsWith(TASKS);
    String service = each ? query.substring(TASKS.length()) : query;
    List<Task> tasks =
        known.stream()
            .filter(task -> attachment(task, networkId).isPresent())
            .filter(task -> hasName(task, networkId, service) || isContainer(task, query))
            .toList();
    return tasks.stream()
        .map(task ->
            each || isContainer(task, query)
                ? address(task, networkId)
                : vip(task, networkId).orElseGet(() -> address(task, networkId)))
        .distinct()
        .toList();
  }

  private static boolean hasName(Task task, String networkId, String name) {
    return task.getServiceAnnotations().getName().toLowerCase(Locale.ROOT).equals(name)
        || attachment(task, networkId).stream()
            .flatMap(attachment -> attachment.getAliasesList().stream())
            .anyMatch(alias -> alias.toLowerCase(Locale.ROOT).equals(name));
  }

  private static boolean isContainer(Task task, String name) {
    return containerName(task).toLowerCase(Locale.ROOT).equals(name);
  }

  /** Returns the name of a task's container, as in {@code web.1.TASKID}. */
  public static String containerName(Task task) {
    String slot = task.getSlot() == 0 ? task.getNodeId() : Long.toUnsignedString(task.getSlot());
    return task.getServiceAnnotations().getName() + "." + slot + "." + task.getId();
  }

  private static Optional<NetworkAttachment> attachment(Task task, String networkId) {
    return task.getNetworksList().stream()
        .filter(attachment -> attachment.getNetwork().getId().equals(networkId))
        .findFirst();
  }

  /** Returns a task's address on a network, without prefix; empty if it has none there. */
  public static String address(Task task, String networkId) {
    return attachment(task, networkId)
        .filter(attachment -> attachment.getAddressesCount() > 0)
        .map(attachment -> withoutPrefix(attachment.getAddresses(0)))
        .orElse("");
  }

  /** Returns the virtual IP of the task's service on a network, without prefix length. */
  public static Optional<String> vip(Task task, String networkId) {
    if (task.getEndpoint().getSpec().getMode() != EndpointSpec.Mode.VIP) {
      return Optional.empty();
    }
    return task.getEndpoint().getVirtualIpsList().stream()
        .filter(vip -> vip.getNetworkId().equals(networkId))
        .map(VirtualIp::getAddress)
        .map(Dns::withoutPrefix)
        .filter(address -> !address.isEmpty())
        .findFirst();
  }

  private static String withoutPrefix(String address) {
    int slash = address.indexOf('/');
    return slash < 0 ? address : address.substring(0, slash);
  }
}
