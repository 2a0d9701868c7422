package dev.swarmsim.simulator.docker.output;

import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.PortConfig.PublishMode;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.simulator.engine.Container;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;

/** Published ports in the tables' notation. */
public final class Ports {
  private static final Comparator<PortConfig> ORDER =
      Comparator.comparing(Ports::protocol).thenComparingInt(PortConfig::getPublishedPort);

  private Ports() {}

  /**
   * Returns a service's ports on the routing mesh, neighbours joined: {@code
   * *:8080-8081->80-81/tcp}, or {@code *:8080-8081->80/tcp}.
   */
  public static String ingress(Service service) {
    List<String> ranges = new ArrayList<>();
    PortConfig first = null;
    PortConfig last = null;
    for (PortConfig port : service.getEndpoint().getPortsList().stream().sorted(ORDER).toList()) {
      if (port.getPublishMode() != PublishMode.INGRESS || port.getPublishedPort() == 0) {
        continue;
      }
      if (last == null || !continues(first, last, port)) {
        addRange(ranges, first, last);
        first = port;
      }
      last = port;
    }
    addRange(ranges, first, last);
    return String.join(", ", ranges);
  }

  private static boolean continues(PortConfig first, PortConfig last, PortConfig next) {
    int step = next.getTargetPort() - last.getTargetPort();
    boolean oneTarget = first.getTargetPort() == last.getTargetPort();
    return next.getProtocol() == last.getProtocol()
        && next.getPublishedPort() - last.getPublishedPort() == 1
        && (step == 1 || (step == 0 && oneTarget));
  }

  private static void addRange(List<String> ranges, PortConfig first, PortConfig last) {
    if (first != null) {
      ranges.add(
          "*:%s->%s/%s"
              .formatted(
                  range(first.getPublishedPort(), last.getPublishedPort()),
                  range(first.getTargetPort(), last.getTargetPort()),
                  protocol(first)));
    }
  }

  private static String range(int from, int to) {
    return from == to ? Integer.toString(from) : from + "-" + to;
  }

  /**
   * Returns a running task's ports on its host, each twice, as docker has it: for IPv4 and for
   * IPv6.
   */
  public static String ofTask(Task task) {
    if (task.getStatus().getState() != TaskState.RUNNING) {
      return "";
    }
    List<String> ports = new ArrayList<>();
    for (PortConfig port : task.getStatus().getPortsList().stream().sorted(ORDER).toList()) {
      String text =
          String.format(
              Locale.ROOT,
              "*:%d->%d/%s",
              port.getPublishedPort(),
              port.getTargetPort(),
              protocol(port));
      ports.add(text);
    }
    return String.join(",", ports);
  }

  /** A container's port. One that is only exposed has no address, and its own number twice. */
  private record Mapping(String address, int published, int target, String protocol) {
    Mapping plus(int step) {
      return new Mapping(address, published + step, target + step, protocol);
    }
  }

  /**
   * Returns a container's exposed ports, then those on its host. As in docker's {@code
   * DisplayablePorts}, neighbours are joined unless the host's port has another number.
   */
  public static String ofContainer(Container container, List<PortConfig> unpublished) {
    var all = new LinkedHashSet<Mapping>();
    unpublished.forEach(port ->
        all.add(new Mapping("", port.getTargetPort(), port.getTargetPort(), protocol(port))));
    for (PortConfig port : container.hostPorts().stream().sorted(ORDER).toList()) {
      for (String address : Container.addressesOf(port)) {
        all.add(
            new Mapping(address, port.getPublishedPort(), port.getTargetPort(), protocol(port)));
      }
    }
    List<String> ports = new ArrayList<>();
    for (Mapping first : all) {
      boolean joins = first.published() == first.target();
      if (joins && all.contains(first.plus(-1))) {
        continue;
      }
      Mapping last = first;
      while (joins && all.contains(last.plus(1))) {
        last = last.plus(1);
      }
      String host = first.address() + ":" + range(first.published(), last.published()) + "->";
      String own = range(first.target(), last.target()) + "/" + first.protocol();
      ports.add(first.address().isEmpty() ? own : host + own);
    }
    return String.join(", ", ports);
  }

  public static String protocol(PortConfig port) {
    return DisplayText.lower(port.getProtocol());
  }
}
