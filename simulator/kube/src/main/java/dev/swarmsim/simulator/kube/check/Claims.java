package dev.swarmsim.simulator.kube.check;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Values that only one object may have at a time. */
final class Claims {

  private final CheckContext context;

  /** The kind and key of each value's owner; never iterated. */
  private final Map<String, String> owners = new HashMap<>();

  Claims(CheckContext context) {
    this.context = context;
  }

  /**
   * Follows a change, and reports a value that another object has.
   *
   * @param what names the values, such as {@code a node port}
   */
  void changed(CommittedChange change, String what, Function<Tree, Stream<String>> values) {
    String owner = change.kind().plural() + "/" + change.object().key();
    values.apply(change.before()).forEach(value -> owners.remove(value, owner));
    values
        .apply(change.after())
        .forEach(value -> {
          String other = owners.putIfAbsent(value, owner);
          if (other != null && !other.equals(owner)) {
            context.fail(
                "two %s have %s in common".formatted(change.kind().plural(), what),
                "%s and %s both have %s".formatted(other, owner, value));
          }
        });
  }
}
