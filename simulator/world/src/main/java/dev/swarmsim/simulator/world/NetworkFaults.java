package dev.swarmsim.simulator.world;

import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.net.NetCounters;
import dev.swarmsim.simulator.scenario.Distribution;
import dev.swarmsim.simulator.world.node.Machine;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Applies partitions and other faults to links. Each returned supplier describes the fault's effect
 * so far; empty for none.
 *
 * <p>The faults are those that TCP shows: a cut link stalls bytes and connection attempts, but an
 * open stream never loses data from its middle.
 */
public final class NetworkFaults {
  private final SimWorld world;
  private final LinkStates links;

  /** Ids of clogs and swizzles that may still schedule events. */
  private final TreeSet<String> running = new TreeSet<>();

  NetworkFaults(SimWorld world, LinkStates links) {
    this.world = world;
    this.links = links;
  }

  /**
   * Cuts the links between groups; a node in no group keeps all its links.
   *
   * @param in whether traffic to the first group is blocked
   * @param out whether traffic from the first group is blocked
   */
  public Supplier<String> partition(
      String fault, List<List<String>> groups, boolean in, boolean out) {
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
  public Supplier<String> ring(String fault, List<String> names) {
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
  public Supplier<String> bridge(String fault, String bridge, List<String> among) {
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
  public Supplier<String> isolate(String fault, List<String> names, boolean in, boolean out) {
    String way = in && out ? "cut off" : in ? "unable to receive" : "unable to send";
    var rest = new TreeSet<>(world.names());
    names.forEach(rest::remove);
    return cut(
        fault,
        set(names, rest, in, out),
        "%s %s %s".formatted(String.join(", ", names), names.size() == 1 ? "is" : "are", way));
  }

  private Supplier<String> cut(String fault, LinkSet cut, String text) {
    Supplier<String> effect = effectOfCut(cut);
    int count = links.cut(fault, cut);
    world.faults().log("%s (%s)".formatted(text, count(count)));
    world.changed();
    return effect;
  }

  /** Adds a delay to links. */
  public Supplier<String> delay(
      String fault, List<String> from, List<String> to, Distribution by, boolean in, boolean out) {
    LinkSet slow = set(from, orAll(to), in, out);
    Supplier<String> effect = effect(slow);
    links.delay(fault, slow, by);
    world.faults().log("messages of %s take %s longer".formatted(String.join(", ", from), by));
    return effect;
  }

  /** Rejects new connections, or accepts them again unless another fault rejects them. */
  public Supplier<String> refuse(List<String> from, List<String> to, boolean rejects) {
    LinkSet both = set(from, orAll(to), true, true);
    Supplier<String> effect = effect(both);
    if (rejects) {
      links.reject(both);
    }
    if (rejects || links.endRejection(both)) {
      world
          .faults()
          .log(
              "new connections of %s are %s"
                  .formatted(String.join(", ", from), rejects ? "refused" : "accepted again"));
    }
    return effect;
  }

  /** Stalls links at random intervals until the fault ends. */
  public Supplier<String> clog(
      String fault, List<String> from, List<String> to, Distribution spells, Distribution every) {
    running.add(fault);
    List<DirectedLink> both = all(from, to, true, true);
    Supplier<String> effect = effect(set(from, orAll(to), true, true));
    for (DirectedLink link : both) {
      RandomGenerator random = world.streams().stream("clog", fault, link.from(), link.to());
      world.queue().after(every.draw(random), () -> stall(fault, link, spells, every, random));
    }
    world.faults().log("links of %s stall intermittently".formatted(String.join(", ", from)));
    return effect;
  }

  private void stall(
      String fault,
      DirectedLink link,
      Distribution spells,
      Distribution every,
      RandomGenerator random) {
    if (!running.contains(fault)) {
      return;
    }
    var unused = links.cut(fault, links.none().add(link));
    world.changed();
    world
        .queue()
        .after(
            spells.draw(random),
            () -> {
              if (running.contains(fault)) {
                links.heal(fault, link);
                world.changed();
                world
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
  public Supplier<String> swizzle(String fault, List<String> names, long forNanos) {
    running.add(fault);
    Supplier<String> effect = effectOfCut(set(names, world.names(), true, true));
    RandomGenerator random = world.streams().stream("swizzle", fault);
    long step = forNanos / 2 / names.size();
    List<String> going = shuffled(names, random);
    List<String> coming = shuffled(names, random);
    for (int i = 0; i < names.size(); i++) {
      String gone = going.get(i);
      String back = coming.get(i);
      world
          .queue()
          .after(
              i * step,
              () -> {
                if (running.contains(fault)) {
                  var unused = isolate(part(fault, gone), List.of(gone), true, true);
                }
              });
      world.queue().after(forNanos / 2 + i * step, () -> end(part(fault, back)));
    }
    return effect;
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
  public Supplier<String> reset(List<String> from, List<String> to) {
    int broken = 0;
    var peers = new LinkedHashSet<>(orAll(to));
    for (String one : new LinkedHashSet<>(from)) {
      // A live view: a node that loses a connection may immediately dial another peer.
      Set<String> inUse = world.network().targetsInUse(one);
      for (String other : peers) {
        if (inUse.contains(other) && !one.equals(other)) {
          broken += world.network().reset(one, other);
        }
      }
    }
    world.faults().log("connections of %s are reset".formatted(String.join(", ", from)));
    String effect = broken == 0 ? "" : EffectText.count(broken, "connection") + " reset";
    return () -> effect;
  }

  /** Ends a fault's cuts and delays. */
  public void end(String fault) {
    running.remove(fault);
    int before = links.hit();
    if (links.heal(Optional.of(fault)) > 0) {
      logHealed(before - links.hit());
      world.changed();
    }
  }

  /**
   * Clears connection and datagram faults among these machines, and stops all clogs and swizzles.
   */
  void clearAmong(List<String> names) {
    running.clear();
    LinkSet among = links.none().addBetween(names, names);
    links.accept(among);
    if (world.carriesDatagrams()) {
      for (DirectedLink link : links.inUse(among)) {
        world.network().datagrams(link.from(), link.to()).loss(0);
        world.network().datagrams(link.from(), link.to()).duplication(0);
        world.network().datagrams(link.from(), link.to()).reordering(0);
      }
    }
  }

  void logHealed(int healed) {
    int left = links.hit();
    world
        .faults()
        .log(
            left == 0
                ? "the network is healed (%s)".formatted(count(healed))
                : "%s healed, %d still cut or slow".formatted(count(healed), left));
  }

  // ---- Link selection

  private Supplier<String> effect(LinkSet touched) {
    NetCounters before = counters(touched);
    return () -> EffectText.of(counters(touched).minus(before));
  }

  /**
   * Like {@link #effect}. Without any lost message a cut still changes names and routes, if it runs
   * through an overlay network at its start or its end.
   */
  private Supplier<String> effectOfCut(LinkSet cut) {
    Supplier<String> messages = effect(cut);
    long startNanos = world.nowNanos();
    boolean atStart = splitsOverlay(cut);
    return () -> {
      String text = messages.get();
      return text.isEmpty() && world.nowNanos() > startNanos && (atStart || splitsOverlay(cut))
          ? "containers were cut off from other nodes"
          : text;
    };
  }

  private boolean splitsOverlay(LinkSet cut) {
    var hosts = new TreeMap<String, Set<String>>();
    var published = new TreeSet<String>();
    var members = new ArrayList<String>();
    for (String name : world.names()) {
      Machine machine = world.machine(name);
      if (machine.powered() && machine.saved().isPresent()) {
        members.add(name);
        for (Container container : machine.containers().active()) {
          for (NetworkAttachment attachment : container.task().getNetworksList()) {
            Network network = attachment.getNetwork();
            if (container.state().alive()
                && Networks.OVERLAY.equals(network.getDriverState().getName())) {
              (Networks.isIngress(network)
                      ? published
                      : hosts.computeIfAbsent(network.getId(), id -> new TreeSet<>()))
                  .add(name);
            }
          }
        }
      }
    }
    // Every node of the swarm forwards published ports.
    LinkSet overlay = set(members, published, true, true);
    hosts.values().forEach(names -> overlay.addBetween(names, names));
    return !overlay.intersection(cut).isEmpty();
  }

  private NetCounters counters(LinkSet touched) {
    return links.inUse(touched).stream()
        .map(link -> world.network().counters(link.from(), link.to()))
        .reduce(NetCounters.NONE, NetCounters::plus);
  }

  private LinkSet set(List<String> from, Collection<String> peers, boolean in, boolean out) {
    LinkSet set = links.none();
    if (in) {
      set.addBetween(peers, from);
    }
    return out ? set.addBetween(from, peers) : set;
  }

  private List<String> orAll(List<String> names) {
    return names.isEmpty() ? world.names() : names;
  }

  /**
   * Lists the links between {@code from} and {@code to}, for faults that act on each in turn; an
   * empty {@code to} means all nodes.
   */
  List<DirectedLink> all(List<String> from, List<String> to, boolean in, boolean out) {
    List<String> peers = orAll(to);
    var ways = new ArrayList<DirectedLink>();
    if (in) {
      ways.addAll(between(peers, from));
    }
    if (out) {
      ways.addAll(between(from, peers));
    }
    // A node in both lists would yield duplicates.
    return ways.stream().distinct().toList();
  }

  private static List<DirectedLink> between(List<String> from, List<String> to) {
    var links = new ArrayList<DirectedLink>();
    for (String one : from) {
      for (String other : to) {
        if (!one.equals(other)) {
          links.add(new DirectedLink(one, other));
        }
      }
    }
    return links;
  }

  private static String count(int links) {
    return EffectText.count(links, "link");
  }
}
