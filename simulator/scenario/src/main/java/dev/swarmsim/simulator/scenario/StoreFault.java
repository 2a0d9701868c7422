package dev.swarmsim.simulator.scenario;

import static dev.swarmsim.simulator.scenario.FaultKind.Trait.LASTS;
import static dev.swarmsim.simulator.scenario.FaultKind.Trait.RECOVERY;

import dev.swarmsim.simulator.base.text.ByteSizes;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The quota of etcd's database, and the maintenance that frees space in it.
 *
 * <p>Later releases add cases, so a switch needs a default.
 */
public sealed interface StoreFault extends Fault {
  /** Returns this family's rows of the {@link FaultCatalogue}. */
  static List<FaultKind<?>> kinds() {
    var size = FaultKey.subject(ValueFormats.BYTES);
    var command = FaultKey.subject(ValueFormats.oneOf(List.of(Command.values())));
    var on =
        FaultKey.optional("on", ValueFormats.TARGET, Target.Group.MANAGERS, "the members of etcd");
    return List.of(
        FaultKind.of("etcd-quota", Quota.class, v -> new Quota(v.get(on), v.get(size)))
            .key(size, Quota::bytes)
            .key(on, Quota::target)
            .traits(LASTS)
            .needs(Capability.STORE_QUOTA)
            .help(
                "sets the quota of etcd's database, 2g by default. A write beyond it raises the"
                    + " alarm NOSPACE, and all writes fail until that is disarmed",
                "{etcd-quota: 1m}"),
        FaultKind.of("etcdctl", Maintain.class, v -> new Maintain(v.get(on), v.get(command)))
            .key(command, Maintain::command)
            .key(on, Maintain::target)
            .traits(RECOVERY)
            .needs(Capability.STORE_QUOTA)
            .help(
                "compact drops etcd's history, defrag shrinks the file of each member, and disarm"
                    + " ends the alarm NOSPACE",
                "{etcdctl: defrag, on: cp1}"));
  }

  /** Sets the size that the database file of some members may reach. */
  record Quota(Target target, long bytes) implements StoreFault {
    @Override
    public String toString() {
      return "etcd-quota %s on %s".formatted(ByteSizes.format(bytes), target);
    }
  }

  /** Runs a command of etcdctl with some members as its endpoints. */
  record Maintain(Target target, Command command) implements StoreFault {
    @Override
    public String toString() {
      return "etcdctl %s on %s".formatted(command, target);
    }
  }

  /** A command of etcdctl. Later releases add cases, so a switch needs a default. */
  enum Command {
    /** Drops all revisions but the newest, on every member. */
    COMPACT,
    /** Returns the unused space of one member's file. */
    DEFRAG,
    /** Ends the alarm, on every member. */
    DISARM;

    /** Returns whether a word names one. */
    public static boolean isNamed(String word) {
      return Stream.of(values())
          .anyMatch(command -> command.toString().equalsIgnoreCase(word.strip()));
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
