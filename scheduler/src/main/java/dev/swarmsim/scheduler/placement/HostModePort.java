package dev.swarmsim.scheduler.placement;

import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.Task;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * Node port that a task publishes in host mode.
 *
 * @param protocol the port's protocol
 * @param number from 1 to 65535
 */
public record HostModePort(PortConfig.Protocol protocol, int number)
    implements Comparable<HostModePort> {
  private static final Comparator<HostModePort> ORDER =
      Comparator.comparing(HostModePort::protocol).thenComparingInt(HostModePort::number);

  /** Returns the task's fixed host ports. Dynamic ones are assigned on the node. */
  public static List<HostModePort> of(Task task) {
    if (task.getEndpoint().getPortsCount() == 0) {
      return List.of();
    }
    return task.getEndpoint().getPortsList().stream()
        .filter(port -> port.getPublishMode() == PortConfig.PublishMode.HOST)
        .filter(port -> port.getPublishedPort() != 0)
        .map(port -> new HostModePort(port.getProtocol(), port.getPublishedPort()))
        .toList();
  }

  /** Returns Docker's notation, such as "80/tcp". */
  @Override
  public String toString() {
    return number + "/" + protocol.name().toLowerCase(Locale.ROOT);
  }

  @Override
  public int compareTo(HostModePort other) {
    return ORDER.compare(this, other);
  }
}
