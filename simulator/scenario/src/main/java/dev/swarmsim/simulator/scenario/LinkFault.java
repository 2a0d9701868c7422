package dev.swarmsim.simulator.scenario;

import static dev.swarmsim.simulator.scenario.FaultKey.TARGET;
import static dev.swarmsim.simulator.scenario.FaultKind.Trait.HEALABLE;
import static dev.swarmsim.simulator.scenario.FaultKind.Trait.IN_TESTKIT;
import static dev.swarmsim.simulator.scenario.FaultKind.Trait.LASTS;
import static dev.swarmsim.simulator.scenario.FaultKind.Trait.NEEDS_DATAGRAMS;
import static dev.swarmsim.simulator.scenario.FaultKind.Trait.NEEDS_DURATION;
import static dev.swarmsim.simulator.scenario.FaultKind.Trait.RECOVERY;
import static dev.swarmsim.simulator.scenario.FaultKind.Trait.SPLITS;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Faults of the links between machines.
 *
 * <p>Later releases add cases, so a switch needs a default.
 */
public sealed interface LinkFault extends Fault {

  /** Returns this family's rows of the {@link FaultCatalogue}. */
  static List<FaultKind<?>> kinds() {
    var groups = FaultKey.subject(ValueFormats.GROUPS);
    var node = FaultKey.subject(ValueFormats.ONE_NODE);
    var step = FaultKey.subject(ValueFormats.HEALED_STEP, Optional.empty());
    var way =
        FaultKey.optional(
                "one-way",
                ValueFormats.DIRECTION,
                Direction.BOTH,
                "only traffic into or out of the target, or the first group")
            .withSamples(List.of(Direction.values()));
    var among =
        FaultKey.optional(
            "among", ValueFormats.TARGET, Target.Group.MANAGERS, "the nodes to split");
    var to = FaultKey.optional("to", ValueFormats.TARGET, "only the links to these nodes");
    var by =
        FaultKey.required("by", ValueFormats.DISTRIBUTION, "the extra delay")
            .withSamples(
                LongStream.rangeClosed(1, 5)
                    .<Distribution>mapToObj(
                        seconds -> new Distribution.Exponential(0, seconds * 1_000_000_000L))
                    .toList());
    var spells = FaultKey.required("spells", ValueFormats.DISTRIBUTION, "the length of a stall");
    var every = FaultKey.required("every", ValueFormats.DISTRIBUTION, "the time between stalls");
    var probability =
        FaultKey.required(
            "chance", ValueFormats.decimal("0.000001", "1"), "the probability per datagram");
    var zero = new Distribution.Fixed(0);
    return List.of(
        FaultKind.of("partition", Partition.class, v -> new Partition(v.get(groups), v.get(way)))
            .key(groups, Partition::groups)
            .key(way, Partition::direction)
            .traits(LASTS, HEALABLE, SPLITS)
            .random(
                "{partition: {any: [sides, sides, sides, [leader, followers], [minority,"
                    + " majority]]}}")
            .help(
                "blocks traffic between the groups; a node in no group keeps all its links",
                "{partition: [[m1, m2], [m3, m4]], for: 20s}"),
        FaultKind.of("ring", Ring.class, v -> new Ring(v.get(TARGET)))
            .key(TARGET, Ring::target)
            .traits(LASTS, HEALABLE)
            .random("{ring: managers}")
            .help(
                "each node reaches only its neighbours in a ring, so each sees a different"
                    + " majority",
                "{ring: managers, for: 20s}"),
        FaultKind.of("bridge", Bridge.class, v -> new Bridge(v.get(node), v.get(among)))
            .key(node, Bridge::target)
            .key(among, Bridge::among)
            .traits(LASTS, HEALABLE)
            .random("{bridge: {any: [leader, one-follower, a-live-manager]}}")
            .help(
                "splits the other nodes into two halves; only this node reaches both",
                "{bridge: m3, for: 20s}"),
        FaultKind.of("isolate", Isolate.class, v -> new Isolate(v.get(TARGET), v.get(way)))
            .key(TARGET, Isolate::target)
            .key(way, Isolate::direction)
            .traits(LASTS, HEALABLE, IN_TESTKIT)
            .random("{any: [{isolate: $NODES}, {isolate: $NODES, one-way: {any: [in, out]}}]}")
            .help(
                "blocks traffic between these nodes and the rest",
                "{isolate: leader, one-way: out}"),
        FaultKind.of(
                "delay",
                Delay.class,
                v -> new Delay(v.get(TARGET), v.get(to), v.get(by), v.get(way)))
            .key(TARGET, Delay::target)
            .key(to, Delay::to)
            .key(by, Delay::by)
            .key(way, Delay::direction)
            .traits(LASTS, HEALABLE, IN_TESTKIT)
            .random(
                "{any: [{delay: $NODES, by: {exp: log:1ms..2s}}, {delay: $NODES, by: {exp:"
                    + " log:1ms..2s}, one-way: {any: [in, out]}}]}")
            .help(
                "delays the traffic of these nodes",
                "{delay: m1, to: m2, by: {min: 50ms, exp: 20ms}, for: 20s}"),
        FaultKind.of(
                "clog",
                Clog.class,
                v -> new Clog(v.get(TARGET), v.get(to), v.get(spells), v.get(every)))
            .key(TARGET, Clog::target)
            .key(to, Clog::to)
            .key(spells, Clog::spells)
            .key(every, Clog::every)
            .require(
                v -> !v.get(spells).equals(zero) || !v.get(every).equals(zero),
                "spells or every must be longer than 0s")
            .traits(LASTS, HEALABLE)
            .random("{clog: $NODES, spells: {exp: log:10ms..5s}, every: {exp: log:100ms..20s}}")
            .help(
                "stalls each link of these nodes at random intervals",
                "{clog: m1, spells: 500ms, every: 1s..3s, for: 20s}"),
        FaultKind.of("swizzle", Swizzle.class, v -> new Swizzle(v.get(TARGET)))
            .key(TARGET, Swizzle::target)
            .traits(LASTS, NEEDS_DURATION, HEALABLE)
            .random("{swizzle: {any: [managers, all]}, for: 2s..40s}")
            .help(
                "isolates these nodes one by one, then reconnects them in another order",
                "{swizzle: managers, for: 20s}"),
        FaultKind.of("refuse", Refuse.class, v -> new Refuse(v.get(TARGET), v.get(to)))
            .key(TARGET, Refuse::target)
            .key(to, Refuse::to)
            .traits(LASTS, HEALABLE)
            .random("{refuse: $NODES}")
            .help(
                "rejects new connections in both directions; open connections keep working",
                "{refuse: m1, to: workers, for: 20s}"),
        FaultKind.of("reset", Reset.class, v -> new Reset(v.get(TARGET), v.get(to)))
            .key(TARGET, Reset::target)
            .key(to, Reset::to)
            .random("{reset: $NODES}")
            .help(
                "resets open connections; nodes can reconnect immediately",
                "{reset: m1, to: workers}"),
        garble(How.LOSE, to, probability, "drops datagrams at random"),
        garble(How.DUPLICATE, to, probability, "duplicates datagrams at random"),
        garble(How.REORDER, to, probability, "reorders datagrams at random"),
        FaultKind.of("heal", Heal.class, v -> new Heal(v.get(step)))
            .key(step, Heal::step)
            .traits(RECOVERY)
            .help(
                "ends link faults, slow, firewall, mtu, nfs and log-collector: all, or that of one"
                    + " step by its id",
                "{heal: all}"));
  }

  private static FaultKind<Garble> garble(
      How how, FaultKey<Optional<Target>> to, FaultKey<Double> probability, String help) {
    return FaultKind.of(
            how.toString(),
            Garble.class,
            v -> new Garble(how, v.get(TARGET), v.get(to), v.get(probability)))
        .onlyIf(fault -> fault.how() == how)
        .key(TARGET, Garble::target)
        .key(to, Garble::to)
        .key(probability, Garble::chance)
        .traits(LASTS, HEALABLE, NEEDS_DATAGRAMS)
        .random("{" + how + ": $NODES, chance: log:0.01..0.9}")
        .needs(Capability.DATAGRAMS)
        .help(
            help + "; needs network: {model: datagram}",
            "{" + how + ": m1, chance: 0.1, for: 20s}");
  }

  /**
   * Blocks traffic between the groups. A node in no group keeps all its links.
   *
   * @param groups two or more
   * @param direction which way is cut, seen from the first group
   */
  record Partition(List<Target> groups, Direction direction) implements LinkFault {
    public Partition {
      groups = List.copyOf(groups);
    }

    /** Creates a partition in both directions. */
    public Partition(List<Target> groups) {
      this(groups, Direction.BOTH);
    }

    @Override
    public String toString() {
      return "partition " + new Target.Several(groups) + direction.suffix();
    }
  }

  /**
   * Arranges the nodes in a ring in which each reaches just enough neighbours for a majority, and
   * no two see the same majority. Other nodes are unaffected.
   *
   * @param target the nodes; with fewer than four nothing is cut
   */
  record Ring(Target target) implements LinkFault {
    @Override
    public String toString() {
      return "ring " + target;
    }
  }

  /**
   * Splits nodes into two halves; only the bridge node reaches both.
   *
   * @param target the bridge
   * @param among the nodes to split, in cluster order
   */
  record Bridge(Target target, Target among) implements LinkFault {
    @Override
    public String toString() {
      return "bridge %s among %s".formatted(target, among);
    }
  }

  /**
   * Blocks traffic between the target's nodes and the rest; links within the target stay up.
   *
   * @param direction which way is cut, seen from the target
   */
  record Isolate(Target target, Direction direction) implements LinkFault {
    @Override
    public String toString() {
      return "isolate " + target + direction.suffix();
    }
  }

  /**
   * Adds latency to links.
   *
   * @param target the nodes whose links are delayed
   * @param to only the links to these nodes; empty for all
   * @param by the extra delay, drawn per message; a connection keeps its order
   * @param direction which way, seen from the target
   */
  record Delay(Target target, Optional<Target> to, Distribution by, Direction direction)
      implements LinkFault {
    @Override
    public String toString() {
      return "delay %s%s by %s%s"
          .formatted(target, to.map(other -> " to " + other).orElse(""), by, direction.suffix());
    }
  }

  /**
   * Resets open connections; nodes can reconnect immediately.
   *
   * @param to only connections with these nodes; empty for all
   */
  record Reset(Target target, Optional<Target> to) implements LinkFault {
    @Override
    public String toString() {
      return "reset " + target + to.map(other -> " to " + other).orElse("");
    }
  }

  /**
   * Rejects new connections in both directions; open connections keep working.
   *
   * @param to only connections with these nodes; empty for all
   */
  record Refuse(Target target, Optional<Target> to) implements LinkFault {
    @Override
    public String toString() {
      return "refuse " + target + to.map(other -> " to " + other).orElse("");
    }
  }

  /**
   * Stalls each link of the target at random intervals.
   *
   * @param to only the links to these nodes; empty for all
   * @param spells the length of a stall
   * @param every the time between stalls
   */
  record Clog(Target target, Optional<Target> to, Distribution spells, Distribution every)
      implements LinkFault {
    @Override
    public String toString() {
      return "clog %s%s for spells of %s every %s"
          .formatted(target, to.map(other -> " to " + other).orElse(""), spells, every);
    }
  }

  /**
   * Isolates the nodes one by one in the first half of its time, and reconnects them in another
   * order in the second. FoundationDB calls this swizzle-clogging.
   */
  record Swizzle(Target target) implements LinkFault {
    @Override
    public String toString() {
      return "swizzle " + target;
    }
  }

  /**
   * Drops, duplicates or reorders the target's datagrams in both directions. Requires the datagram
   * model.
   *
   * @param how what happens to a datagram
   * @param to only those between the target and these; empty for all
   * @param chance the probability per datagram, above 0 and at most 1
   */
  record Garble(How how, Target target, Optional<Target> to, double chance) implements LinkFault {
    @Override
    public String toString() {
      return "%s messages of %s%s with chance %s"
          .formatted(
              how,
              target,
              to.map(other -> " to " + other).orElse(""),
              BigDecimal.valueOf(chance).stripTrailingZeros().toPlainString());
    }
  }

  /** The kinds of datagram faults. */
  enum How {
    /** It does not arrive. */
    LOSE,
    /** It arrives twice. */
    DUPLICATE,
    /** It arrives after some that were sent later. */
    REORDER;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Ends link faults and machine slowdowns.
   *
   * @param step the id of the step whose fault ends; empty for all of them
   */
  record Heal(Optional<String> step) implements LinkFault {
    @Override
    public String toString() {
      return "heal " + step.orElse("all");
    }
  }
}
