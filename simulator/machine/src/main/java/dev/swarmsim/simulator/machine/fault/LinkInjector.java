package dev.swarmsim.simulator.machine.fault;

import dev.swarmsim.simulator.machine.FaultEffect;
import dev.swarmsim.simulator.machine.FaultEffect.Fate;
import dev.swarmsim.simulator.machine.FaultEffect.Traffic;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.machine.MachineSoftware;
import dev.swarmsim.simulator.machine.net.LinkId;
import dev.swarmsim.simulator.machine.net.LinkSet;
import dev.swarmsim.simulator.machine.net.NetCounters;
import dev.swarmsim.simulator.scenario.Distribution;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Applies partitions and other faults to links.
 *
 * <p>The faults are those that TCP shows: a cut link stalls bytes and connection attempts, but an
 * open stream never loses data from its middle.
 */
public final class LinkInjector {
  private final Infrastructure infrastructure;
  private final LinkStates links;

  /** Ids of clogs and swizzles that may still schedule events. */
  private final TreeSet<String> running = new TreeSet<>();

  LinkInjector(Infrastructure infrastructure) {
    this.infrastructure = infrastructure;
    this.links = new LinkStates(infrastructure);
  }

  /**
   * Cuts the links between groups; a node in no group keeps all its links.
   *
   * @param in whether traffic to the first group is blocked
   * @param out whether traffic from the first group is blocked
   */
  public Injection partition(String fault, List<List<String>> groups, boolean in, boolean out) {
    LinkSet cut = links.none();
    for (List<String> group : groups) {
      for (List<String> other : groups) {
        boolean first = group.equals(groups.getFirst());
        boolean towardsFirst = other.equals(groups.getFirst());
        boolean spared = (first && !out) || (towardsFirst && !in);
        if (!group.equals(other) && !spared) {
          cut.addBetween(group, other);
        }
      }
    }
    String sides =
        groups.stream()
            .map(group -> String.join(" ", group))
            .reduce((a, b) -> a + " | " + b)
            .orElse("");
    return cut(fault, cut, "the network is cut: " + sides);
  }

  /** Cuts links so that each node reaches only enough ring neighbours to form a majority. */
  public Injection ring(String fault, List<String> names) {
    int nodes = names.size();
    int reach = (nodes / 2 + 1) / 2;
    LinkSet cut = links.none();
    for (int i = 0; i < nodes; i++) {
      var far = new ArrayList<String>();
      for (int apart = reach + 1; apart < nodes - reach; apart++) {
        far.add(names.get((i + apart) % nodes));
      }
      cut.addBetween(List.of(names.get(i)), far);
    }
    return cut(fault, cut, "the network becomes a ring: " + String.join(" ", names));
  }

  /** Splits all nodes except the bridge into two halves. */
  public Injection bridge(String fault, String bridge, List<String> among) {
    List<String> rest = among.stream().filter(name -> !name.equals(bridge)).toList();
    List<String> left = rest.subList(0, rest.size() / 2);
    List<String> right = rest.subList(rest.size() / 2, rest.size());
    LinkSet cut = links.none().addBetween(left, right).addBetween(right, left);
    return cut(
        fault,
        cut,
        "%s is the bridge between %s and %s"
            .formatted(bridge, String.join(" ", left), String.join(" ", right)));
  }

  /**
   * Cuts nodes off from the rest.
   *
   * @param in whether incoming traffic is blocked
   * @param out whether outgoing traffic is blocked
   */
  public Injection isolate(String fault, List<String> names, boolean in, boolean out) {
    String way = in && out ? "cut off" : in ? "unable to receive" : "unable to send";
    var rest = new TreeSet<>(infrastructure.names());
    names.forEach(rest::remove);
    return cut(
        fault,
        set(names, rest, in, out),
        "%s %s %s".formatted(String.join(", ", names), names.size() == 1 ? "is" : "are", way));
  }

  private Injection cut(String fault, LinkSet cut, String text) {
    Injection injection = watchCut(cut);
    injection.log("%s (%s)".formatted(text, count(links.cut(fault, cut))));
    infrastructure.changed();
    return injection;
  }

  /** Adds a delay to links. */
  public Injection delay(
      String fault, List<String> from, List<String> to, Distribution by, boolean in, boolean out) {
    LinkSet slow = set(from, orAll(to), in, out);
    Injection injection = watch(slow);
    links.delay(fault, slow, by);
    injection.log("messages of %s take %s longer".formatted(String.join(", ", from), by));
    return injection;
  }

  /** Rejects new connections, or accepts them again unless another fault rejects them. */
  public Injection refuse(List<String> from, List<String> to, boolean rejects) {
    LinkSet both = set(from, orAll(to), true, true);
    Injection injection = watch(both);
    if (rejects) {
      links.reject(both);
    }
    if (rejects || links.endRejection(both)) {
      injection.log(
          "new connections of %s are %s"
              .formatted(String.join(", ", from), rejects ? "refused" : "accepted again"));
    }
    return injection;
  }

  /** Stalls links at random intervals until the fault ends. */
  public Injection clog(
      String fault, List<String> from, List<String> to, Distribution spells, Distribution every) {
    running.add(fault);
    List<LinkId> both = all(from, to, true, true);
    Injection injection = watch(set(from, orAll(to), true, true));
    for (LinkId link : both) {
      RandomGenerator random =
          infrastructure.streams().stream("clog", fault, link.from(), link.to());
      infrastructure
          .queue()
          .after(every.draw(random), () -> stall(fault, link, spells, every, random));
    }
    injection.log("links of %s stall intermittently".formatted(String.join(", ", from)));
    return injection;
  }

  private void stall(
      String fault, LinkId link, Distribution spells, Distribution every, RandomGenerator random) {
    if (!running.contains(fault)) {
      return;
    }
    links.cut(fault, links.none().add(link));
    infrastructure.changed();
    infrastructure
        .queue()
        .after(
            spells.draw(random),
            () -> {
              if (running.contains(fault)) {
                links.heal(fault, link);
                infrastructure.changed();
                infrastructure
                    .queue()
                    .after(every.draw(random), () -> stall(fault, link, spells, every, random));
              }
            });
  }

  /**
   * Isolates nodes one by one, then reconnects them one by one.
   *
   * @param forNanos the total duration
   */
  public Injection swizzle(String fault, List<String> names, long forNanos) {
    running.add(fault);
    Injection injection = watchCut(set(names, infrastructure.names(), true, true));
    RandomGenerator random = infrastructure.streams().stream("swizzle", fault);
    long step = forNanos / 2 / names.size();
    List<String> going = shuffled(names, random);
    List<String> coming = shuffled(names, random);
    for (int i = 0; i < names.size(); i++) {
      String gone = going.get(i);
      String back = coming.get(i);
      infrastructure
          .queue()
          .after(
              i * step,
              () -> {
                if (running.contains(fault)) {
                  isolate(part(fault, gone), List.of(gone), true, true);
                }
              });
      infrastructure.queue().after(forNanos / 2 + i * step, () -> end(part(fault, back)));
    }
    return injection;
  }

  /** Ends a {@link #swizzle} fault. */
  public void endSwizzle(String fault, List<String> names) {
    running.remove(fault);
    names.forEach(name -> end(part(fault, name)));
  }

  private static String part(String fault, String name) {
    return fault + "/" + name;
  }

  private static List<String> shuffled(List<String> names, RandomGenerator random) {
    var left = new ArrayList<>(names);
    var drawn = new ArrayList<String>();
    while (!left.isEmpty()) {
      drawn.add(left.remove(random.nextInt(left.size())));
    }
    return drawn;
  }

  /** Resets open connections. */
  public Injection reset(List<String> from, List<String> to) {
    int broken = 0;
    var peers = new LinkedHashSet<>(orAll(to));
    for (String one : new LinkedHashSet<>(from)) {
      // A live view: a node that loses a connection may immediately dial another peer.
      Set<String> inUse = infrastructure.network().targetsInUse(one);
      for (String other : peers) {
        if (inUse.contains(other) && !one.equals(other)) {
          broken += infrastructure.network().reset(one, other);
        }
      }
    }
    var injection = new Injection(infrastructure);
    injection.log("connections of %s are reset".formatted(String.join(", ", from)));
    if (broken > 0) {
      injection.add(new Traffic(Fate.RESET, broken));
    }
    return injection;
  }

  /** Ends a fault's cuts and delays. */
  public void end(String fault) {
    running.remove(fault);
    if (heal(Optional.of(fault))) {
      infrastructure.changed();
    }
  }

  /** Ends the cuts and delays of one fault, or of all. Returns whether there were any. */
  boolean heal(Optional<String> fault) {
    int before = links.hit();
    boolean healed = links.heal(fault) > 0;
    if (healed) {
      logHealed(before - links.hit());
    }
    return healed;
  }

  /** Returns the links that are cut: the same set until they change. Do not modify it. */
  public LinkSet cutLinks() {
    return links.cut();
  }

  /** Returns the links that are delayed, like {@link #cutLinks}. */
  public LinkSet slowLinks() {
    return links.slow();
  }

  /** Ends all faults on the links among these machines, and stops all clogs and swizzles. */
  void clearAmong(List<String> names) {
    links.healAmong(names);
    running.clear();
    LinkSet among = links.none().addBetween(names, names);
    links.accept(among);
    if (infrastructure.carriesDatagrams()) {
      for (LinkId link : links.inUse(among)) {
        infrastructure.network().datagrams(link.from(), link.to()).loss(0);
        infrastructure.network().datagrams(link.from(), link.to()).duplication(0);
        infrastructure.network().datagrams(link.from(), link.to()).reordering(0);
      }
    }
  }

  private void logHealed(int healed) {
    int left = links.hit();
    infrastructure.log(
        left == 0
            ? "the network is healed (%s)".formatted(count(healed))
            : "%s healed, %d still cut or slow".formatted(count(healed), left));
  }

  // ---- Effects

  /** Returns an injection whose effects are what happens on these links from now on. */
  private Injection watch(LinkSet touched) {
    var injection = new Injection(infrastructure);
    injection.watch(traffic(touched));
    return injection;
  }

  /** Like {@link #watch}. A cut between containers has an effect even if it holds up no message. */
  private Injection watchCut(LinkSet cut) {
    Supplier<List<FaultEffect>> traffic = traffic(cut);
    MachineSoftware software = infrastructure.installed();
    long startNanos = infrastructure.nowNanos();
    boolean atStart = software.connectsContainers(cut);
    var injection = new Injection(infrastructure);
    injection.watch(() -> {
      List<FaultEffect> effects = traffic.get();
      return effects.isEmpty()
              && infrastructure.nowNanos() > startNanos
              && (atStart || software.connectsContainers(cut))
          ? List.of(new FaultEffect.ContainersCutOff())
          : effects;
    });
    return injection;
  }

  private Supplier<List<FaultEffect>> traffic(LinkSet touched) {
    NetCounters before = counters(touched);
    return () -> {
      NetCounters since = counters(touched).minus(before);
      return Stream.of(
              new Traffic(Fate.STALLED, since.stalled()),
              new Traffic(Fate.DELAYED, since.delayed()),
              new Traffic(Fate.LOST, since.lost()),
              new Traffic(Fate.UNANSWERED, since.silent()),
              new Traffic(Fate.REJECTED, since.rejected()),
              new Traffic(Fate.END_RESET, since.resets()))
          .filter(traffic -> traffic.number() > 0)
          .map(FaultEffect.class::cast)
          .toList();
    };
  }

  private NetCounters counters(LinkSet touched) {
    return links.inUse(touched).stream()
        .map(link -> infrastructure.network().counters(link.from(), link.to()))
        .reduce(NetCounters.NONE, NetCounters::plus);
  }

  // ---- Link selection

  private LinkSet set(List<String> from, Collection<String> peers, boolean in, boolean out) {
    LinkSet set = links.none();
    if (in) {
      set.addBetween(peers, from);
    }
    return out ? set.addBetween(from, peers) : set;
  }

  private List<String> orAll(List<String> names) {
    return names.isEmpty() ? infrastructure.names() : names;
  }

  /**
   * Lists the links between {@code from} and {@code to}, for faults that act on each in turn; an
   * empty {@code to} means all nodes.
   */
  List<LinkId> all(List<String> from, List<String> to, boolean in, boolean out) {
    List<String> peers = orAll(to);
    var ways = new ArrayList<LinkId>();
    if (in) {
      ways.addAll(between(peers, from));
    }
    if (out) {
      ways.addAll(between(from, peers));
    }
    // A node in both lists would yield duplicates.
    return ways.stream().distinct().toList();
  }

  private static List<LinkId> between(List<String> from, List<String> to) {
    var links = new ArrayList<LinkId>();
    for (String one : from) {
      for (String other : to) {
        if (!one.equals(other)) {
          links.add(new LinkId(one, other));
        }
      }
    }
    return links;
  }

  private static String count(int links) {
    return FaultEffect.count(links, "link");
  }
}
