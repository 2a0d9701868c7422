package dev.swarmsim.scheduler.placement;

import dev.swarmsim.scheduler.model.Task;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Rejects nodes on which a task already uses the same host port and protocol. */
final class HostPortFilter implements Filter {
  @Override
  public String name() {
    return "host ports";
  }

  @Override
  public Optional<Predicate<NodeUsage>> forTask(Task task) {
    List<HostModePort> requested = HostModePort.of(task);
    if (requested.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(info -> requested.stream().noneMatch(info::usesHostPort));
  }

  @Override
  public String detail(Task task, NodeUsage info) {
    return HostModePort.of(task).stream()
        .filter(info::usesHostPort)
        .map(port -> "host port " + port + " is used by another task")
        .collect(Collectors.joining("; "));
  }

  @Override
  public String explain(int nodes) {
    return Filter.onNodes("host-mode port already in use", nodes);
  }
}
