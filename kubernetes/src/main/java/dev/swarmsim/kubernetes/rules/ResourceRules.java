package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.object.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Validates the names and amounts of resources, in containers, quotas and limit ranges. */
final class ResourceRules {
  static final String COUNTED =
      "pods|resourcequotas|services(\\.nodeports|\\.loadbalancers)?|replicationcontrollers|secrets|configmaps|persistentvolumeclaims";
  static final Pattern OF_QUOTAS =
      Pattern.compile(
          COUNTED
              + "|(requests\\.|limits\\.)?(cpu|memory|ephemeral-storage)|requests\\.storage|(requests\\.)?hugepages-.*");
  private static final String HUGE_PAGES = "hugepages-";
  private static final List<String> OF_CONTAINERS = List.of("cpu", "memory", "ephemeral-storage");

  private ResourceRules() {}

  private static boolean isNative(String name) {
    return !name.contains("/") || name.contains("kubernetes.io/");
  }

  private static boolean isExtended(String name) {
    return !isNative(name)
        && !name.startsWith("requests.")
        && NameRules.qualified("requests." + name).isEmpty();
  }

  /** Returns whether a request may be less than its limit. */
  static boolean isOvercommitted(String name) {
    return isNative(name) && !name.startsWith(HUGE_PAGES);
  }

  static List<String> anyName(String name) {
    List<String> problems = NameRules.qualified(name);
    return !problems.isEmpty()
            || name.contains("/")
            || name.equals("storage")
            || OF_QUOTAS.matcher(name).matches()
        ? problems
        : List.of("must be a standard resource type or fully qualified");
  }

  static List<String> containerName(String name) {
    if (OF_CONTAINERS.contains(name)) {
      return List.of();
    }
    var problems = new ArrayList<>(anyName(name));
    if (!name.contains("/") && !name.startsWith(HUGE_PAGES)) {
      problems.add("must be a standard resource for containers");
    } else if (!isNative(name) && !isExtended(name)) {
      problems.add("doesn't follow extended resource name standard");
    }
    return List.copyOf(problems);
  }

  static List<String> quotaName(String name) {
    var problems = new ArrayList<>(anyName(name));
    if (!name.contains("/") && !OF_QUOTAS.matcher(name).matches()) {
      problems.add("must be a standard resource for quota");
    }
    return problems;
  }

  static void checkAmount(String name, Part amount) {
    amount.invalidIf(amount.text().startsWith("-"), "must be greater than or equal to 0");
    amount.invalidIf(
        !OF_CONTAINERS.contains(name)
            && (name.matches(COUNTED) || isExtended(name))
            && !amount.quantity().isWhole(),
        "must be an integer");
  }

  /** Checks the requests and limits of a container. */
  static void check(Part resources) {
    resources.entries("limits", ResourceRules::checkEntry);
    resources.entries(
        "requests",
        (name, request) -> {
          checkEntry(name, request);
          Part limit = resources.at("limits").key(name);
          int order = limit.isSet() ? request.quantity().compareTo(limit.quantity()) : 0;
          if (order > 0 || (order < 0 && !isOvercommitted(name))) {
            resources
                .at("requests")
                .showing(request.value())
                .invalid(
                    "must be %sequal to %s limit of %s"
                        .formatted(
                            isOvercommitted(name) ? "less than or " : "", name, limit.text()));
          }
          resources
              .at("limits")
              .requiredIf(
                  !limit.isSet() && !isOvercommitted(name),
                  "Limit must be set for non overcommitable resources");
        });
    List<String> names =
        resources.tree().tree("limits").putAll(resources.tree().tree("requests")).keys();
    resources.forbiddenIf(
        !names.contains("cpu")
            && !names.contains("memory")
            && names.stream().anyMatch(name -> name.startsWith(HUGE_PAGES)),
        "HugePages require cpu or memory");
  }

  private static void checkEntry(String name, Part amount) {
    amount.showing(name).matches(ResourceRules::containerName);
    checkAmount(name, amount);
    if (name.startsWith(HUGE_PAGES)) {
      amount.invalidIf(
          !isMultiple(amount.quantity(), name.substring(HUGE_PAGES.length())),
          "%s is not positive integer multiple of %s".formatted(amount.text(), name));
    }
  }

  private static boolean isMultiple(Quantity amount, String pageSize) {
    try {
      Quantity page = Quantity.parse(pageSize);
      return page.isWhole() && page.units() > 0 && amount.units() % page.units() == 0;
    } catch (IllegalArgumentException malformed) {
      return false;
    }
  }

  /** Returns Kubernetes' warning about an amount of bytes such as {@code 100m}. */
  static List<String> fractionAdvice(Part amount) {
    return amount.quantity().isWhole()
        ? List.of()
        : List.of(
            "%s: fractional byte value \"%s\" is invalid, must be an integer"
                .formatted(amount.path(), amount.text()));
  }
}
