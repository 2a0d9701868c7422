package dev.swarmsim.scheduler.placement;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Platform;
import dev.swarmsim.scheduler.model.Task;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Requires the node's platform to be one of the task's. An empty OS or architecture matches any;
 * x86_64 equals amd64 and aarch64 equals arm64. A node that has not reported its platform accepts
 * only tasks without a platform requirement.
 */
final class PlatformFilter implements Filter {
  @Override
  public String name() {
    return "platform";
  }

  @Override
  public Optional<Predicate<NodeUsage>> forTask(Task task) {
    List<Platform> requested = task.getSpec().getPlacement().getPlatformsList();
    if (requested.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(info -> isOneOf(requested, info.node()));
  }

  @Override
  public String detail(Task task, NodeUsage info) {
    if (!info.node().getDescription().hasPlatform()) {
      return "the node has not reported its platform";
    }
    Platform own = info.node().getDescription().getPlatform();
    return "the node is " + own.getOs() + "/" + own.getArchitecture();
  }

  @Override
  public String explain(int nodes) {
    return Filter.onNodes("unsupported platform", nodes);
  }

  private static boolean isOneOf(List<Platform> requested, Node node) {
    if (!node.getDescription().hasPlatform()) {
      return false;
    }
    Platform own = node.getDescription().getPlatform();
    return requested.stream().anyMatch(platform -> matches(platform, own));
  }

  private static boolean matches(Platform requested, Platform own) {
    return (requested.getOs().isEmpty() || requested.getOs().equalsIgnoreCase(own.getOs()))
        && (requested.getArchitecture().isEmpty()
            || canonical(requested.getArchitecture()).equals(canonical(own.getArchitecture())));
  }

  private static String canonical(String architecture) {
    String lower = architecture.toLowerCase(Locale.ROOT);
    return switch (lower) {
      case "x86_64" -> "amd64";
      case "aarch64" -> "arm64";
      default -> lower;
    };
  }
}
