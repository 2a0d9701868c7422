package dev.swarmsim.simulator.check;

import dev.swarmsim.simulator.run.cluster.ClusterCheck;
import java.util.List;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds and validates {@link CustomCheck}s. */
public final class CustomChecks {
  /** Loaded on first use. */
  private static final class Installed {
    private static final List<Checks.Kind> KINDS =
        load(Thread.currentThread().getContextClassLoader());
  }

  private CustomChecks() {}

  /** Returns the checks on the class path, in name order. */
  public static List<Checks.Kind> installed() {
    return Installed.KINDS;
  }

  /**
   * Returns the checks that a class loader provides as services, in name order.
   *
   * @throws java.util.ServiceConfigurationError if one cannot be created
   * @throws IllegalArgumentException if a name is invalid or used twice
   */
  public static List<Checks.Kind> load(ClassLoader loader) {
    return distinct(ServiceLoader.load(CustomCheck.class, loader).stream().map(CustomChecks::kind));
  }

  /** Returns the checks on the class path and the added ones, each once, in name order. */
  public static List<Checks.Kind> installedAnd(Stream<Checks.Kind> added) {
    return distinct(Stream.concat(installed().stream(), added));
  }

  /**
   * Returns the registry row of a check.
   *
   * @param factory returns a new instance on each call
   * @throws IllegalArgumentException if the name is invalid or belongs to a built-in check
   */
  public static Checks.Kind kind(Supplier<? extends ClusterCheck> factory) {
    if (!(factory.get() instanceof CustomCheck sample)) {
      throw new IllegalArgumentException("a check of a swarm must implement CustomCheck");
    }
    String name = sample.name();
    String subject = "%s is named \"%s\"".formatted(sample.getClass().getName(), name);
    if (name == null || !name.matches("[a-z][a-z0-9-]*")) {
      throw new IllegalArgumentException(subject + "; use lower-case letters, digits and hyphens");
    }
    if (Checks.ALL.stream().anyMatch(builtIn -> builtIn.name().equals(name))) {
      throw new IllegalArgumentException(subject + ", like a built-in check; rename it");
    }
    return new Checks.Kind(
        name,
        sample.about(),
        (_, violations) -> new CustomCheckAdapter((CustomCheck) factory.get(), violations));
  }

  /** Of two rows with the same name and description, the later one counts. */
  private static List<Checks.Kind> distinct(Stream<Checks.Kind> kinds) {
    var byName = new TreeMap<String, Checks.Kind>();
    for (Checks.Kind kind : kinds.toList()) {
      Checks.Kind earlier = byName.put(kind.name(), kind);
      if (earlier != null && !earlier.about().equals(kind.about())) {
        throw new IllegalArgumentException(
            "two checks are named \"%s\" (%s; %s); rename one"
                .formatted(kind.name(), earlier.about(), kind.about()));
      }
    }
    return List.copyOf(byName.values());
  }
}
