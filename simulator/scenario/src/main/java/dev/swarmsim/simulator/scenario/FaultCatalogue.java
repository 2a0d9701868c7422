package dev.swarmsim.simulator.scenario;

import dev.swarmsim.simulator.scenario.FaultKind.Trait;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The table of all kinds of faults.
 *
 * <p>To add a fault, add its record and its {@linkplain FaultKind row} to one of the seven
 * families, such as {@link NodeFault}. The compiler then asks for its effect in the runner's {@code
 * FaultRunner}. Parsing, writing, suggestions, help, command-line options, campaigns, shrinking,
 * reports and the tables in {@code docs/generated/scenario-keys.md} follow from the row.
 */
public final class FaultCatalogue {
  private static final List<FaultKind<?>> KINDS =
      Stream.of(
              NodeFault.kinds(),
              LinkFault.kinds(),
              DiskFault.kinds(),
              ClockFault.kinds(),
              ContainerFault.kinds(),
              SiteFault.kinds(),
              StoreFault.kinds())
          .flatMap(List::stream)
          .toList();

  private FaultCatalogue() {}

  /** Returns all rows, in the order in which help lists them. */
  public static List<FaultKind<?>> kinds() {
    return KINDS;
  }

  /** Returns the row with this name. */
  public static Optional<FaultKind<?>> named(String name) {
    return KINDS.stream().filter(kind -> kind.name().equals(name)).findFirst();
  }

  /** Returns the row that describes a fault. */
  public static FaultKind<?> kindOf(Fault fault) {
    for (FaultKind<?> kind : KINDS) {
      if (kind.describes(fault)) {
        return kind;
      }
    }
    throw new IllegalStateException(
        fault.getClass().getName() + " has no row in its family's kinds()");
  }

  /** Returns whether an action is a fault with the given trait. */
  public static boolean has(Action action, Trait trait) {
    return action instanceof Fault fault && kindOf(fault).has(trait);
  }

  /** Returns every option key with the names of the faults that accept it, in table order. */
  public static Map<FaultKey<?>, List<String>> options() {
    var options = new LinkedHashMap<FaultKey<?>, List<String>>();
    for (FaultKind<?> kind : KINDS) {
      for (FaultKey<?> key : kind.options()) {
        options.computeIfAbsent(key, _ -> new ArrayList<>()).add(kind.name());
      }
    }
    return options;
  }
}
