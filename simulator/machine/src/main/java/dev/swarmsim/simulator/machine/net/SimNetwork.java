package dev.swarmsim.simulator.machine.net;

import dev.swarmsim.simulator.base.time.ChangeCounter;
import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.base.time.LocalClock;
import dev.swarmsim.simulator.base.time.RandomStreams;
import dev.swarmsim.simulator.base.time.WorldPart;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * Simulated network on virtual time, which applies partitions, delays and connection resets.
 *
 * <p>A partition is a set of links blocked with {@link #block}. Faults behave as they do under TCP:
 * a blocked link stalls bytes and drops connection attempts; a reset loses data in flight and both
 * sides see it; an open stream never loses data in the middle. Stalled bytes arrive within 200 ms
 * after the link heals, if their connection is still open. Delays are drawn per flush from a
 * separate random stream for each direction.
 */
public final class SimNetwork {
  private final EventQueue queue;
  private final RandomStreams streams;
  private final NodeGate.Turn turn = new NodeGate.Turn();
  private final Map<String, Host> hosts = new HashMap<>();
  private final Map<String, Map<String, Link>> links = new HashMap<>();
  private final Map<Long, SimConnection> connections = new LinkedHashMap<>();
  private DeliveryListener deliveries = (_, _, _, _) -> {};
  private BiConsumer<String, String> newLinks = (_, _) -> {};
  private final PacketFilters filters = new PacketFilters(this::reportChange, this::portOpened);
  private final List<BooleanSupplier> unappliedCuts = new ArrayList<>();
  private int blockedLinks;
  private Optional<ConnectionFilter> connectionFilter = Optional.empty();
  private long connectionIds;
  private long channelIds;
  private LinkDelay usualDelay = Delay.DEFAULT;
  private boolean cutting;
  private BiPredicate<String, String> handshake = (_, _) -> true;

  /** Creates an empty network. Hosts and links are created on first use. */
  public SimNetwork(EventQueue queue, RandomStreams streams) {
    this.queue = queue;
    this.streams = streams;
  }

  EventQueue queue() {
    return queue;
  }

  NodeGate.Turn turn() {
    return turn;
  }

  long nextChannelId() {
    return ++channelIds;
  }

  /** Sets the listener for all later deliveries. */
  public void onDelivery(DeliveryListener listener) {
    deliveries = listener;
  }

  /** Sets the test, by client and server host, that every new connection must pass. */
  public void onHandshake(BiPredicate<String, String> test) {
    handshake = test;
  }

  /** Sets the listener that receives source and target of each link before its first use. */
  public void onNewLink(BiConsumer<String, String> listener) {
    newLinks = listener;
  }

  /**
   * Returns a view of the hosts to which a link from this one has been used or set, in no order.
   */
  public Set<String> targetsInUse(String from) {
    return Collections.unmodifiableSet(linksFrom(from).keySet());
  }

  void notifyDelivered(Link link, Object payload) {
    int bytes = payload instanceof ByteBuf buffer ? buffer.readableBytes() : 0;
    deliveries.delivered(queue.nowNanos(), link.from, link.to, bytes);
  }

  /** Adds a test of whether links are cut that are not in use, and so not blocked yet. */
  public void mayBeCutIf(BooleanSupplier test) {
    unappliedCuts.add(test);
  }

  /** Returns whether no link is blocked and no port is closed, so that all machines are alike. */
  public boolean isIntact() {
    return blockedLinks == 0
        && filters.firewalls().isEmpty()
        && unappliedCuts.stream().noneMatch(BooleanSupplier::getAsBoolean);
  }

  private void setBlocked(Link link, boolean blocked) {
    blockedLinks += Boolean.compare(blocked, link.blocked);
    link.blocked = blocked;
  }

  /** Applies a partition to one direction: blocks traffic from one host to another. */
  public void block(String from, String to) {
    block(from, to, queue.nowNanos());
  }

  /** Blocks a direction that counts as blocked since an earlier time. */
  public void block(String from, String to, long sinceNanos) {
    setBlocked(link(from, to), true);
    link(from, to).cut = true;
    link(from, to).changedAtNanos = sinceNanos;
    reportChange();
  }

  /** Heals one direction and retransmits stalled bytes. */
  public void unblock(String from, String to) {
    link(from, to).cut = false;
    setBlocked(link(from, to), link(from, to).filtered);
    link(from, to).changedAtNanos = queue.nowNanos();
    reportChange();
    release(from, to);
  }

  /** Returns whether traffic from one host to another is blocked. */
  public boolean blocked(String from, String to) {
    return link(from, to).blocked;
  }

  /**
   * Blocks or releases the messages in one direction, as a firewall does with their port. Traffic
   * that is computed and not sent uses other ports; see {@link #isCut}.
   */
  public void filter(String from, String to, boolean filtered) {
    Link link = link(from, to);
    link.filtered = filtered;
    setBlocked(link, filtered || link.cut);
    reportChange();
    if (!link.blocked) {
      release(from, to);
    }
  }

  /** Returns the firewalls and MTUs. */
  public PacketFilters filters() {
    return filters;
  }

  /** Sets the filter of single connections. It is asked again whenever a port is opened. */
  public void filterConnections(ConnectionFilter filter) {
    connectionFilter = Optional.of(filter);
  }

  /** Asks the {@link ConnectionFilter}; false if there is none. */
  public boolean drops(String from, SimAddress to, boolean real) {
    return connectionFilter.isPresent() && connectionFilter.get().drops(from, to, real);
  }

  private void portOpened() {
    if (connectionFilter.isPresent()) {
      connections.values().forEach(SimConnection::release);
    }
  }

  private void reportChange() {
    queue.changes().report(WorldPart.MACHINES);
  }

  /** Returns the changes of its world. */
  public ChangeCounter changes() {
    return queue.changes();
  }

  /** Returns whether a direction is blocked for all ports. */
  public boolean isCut(String from, String to) {
    return link(from, to).cut;
  }

  /** Returns when a direction was last blocked or healed; 0 if never. */
  public long changedAtNanos(String from, String to) {
    return link(from, to).changedAtNanos;
  }

  /** Sets the default delay for links that are not yet in use. */
  public void usualDelay(LinkDelay delay) {
    usualDelay = delay;
  }

  /** Sets the delay of later flushes in one direction. */
  public void delay(String from, String to, LinkDelay delay) {
    link(from, to).delay(delay);
    reportChange();
  }

  /**
   * Draws a one-way delay of a link from the given stream, without affecting the link's own draws.
   * An extra delay is counted.
   */
  public long sampleDelayNanos(String from, String to, RandomGenerator random) {
    return link(from, to).sampleDelay(random);
  }

  /** Returns the mean one-way delay of a link under the present faults. It draws nothing. */
  public long meanDelayNanos(String from, String to) {
    return link(from, to).meanNanos();
  }

  /** Sets an additional delay for later flushes in one direction. */
  public void extraDelay(String from, String to, LinkDelay extra) {
    link(from, to).extraDelay(Optional.of(extra));
    reportChange();
  }

  /** Removes the additional delay of one direction. */
  public void endExtraDelay(String from, String to) {
    link(from, to).extraDelay(Optional.empty());
    reportChange();
  }

  /**
   * Slows one direction down.
   *
   * @param factor by which delays are multiplied; 1 is the usual speed
   */
  public void slow(String from, String to, double factor) {
    if (!(factor > 0)) {
      throw new IllegalArgumentException(
          "the slowdown factor must be greater than 0, not " + factor);
    }
    link(from, to).slowness(factor);
    reportChange();
  }

  /**
   * Resets every connection between two hosts. Data in flight is lost, and both sides see the
   * reset.
   *
   * @return the number of connections reset
   */
  public int reset(String one, String other) {
    List<SimConnection> broken = between(one, other);
    broken.forEach(SimConnection::resetBoth);
    return broken.size();
  }

  /**
   * Sets whether every flush arrives split in two at a random byte. No effect on the direct wire.
   */
  public void cutFrames(boolean cut) {
    cutting = cut;
  }

  boolean cutting() {
    return cutting;
  }

  /** Counts a connection attempt that a cut dropped, for traffic that is computed and not sent. */
  public void countUnanswered(String from, String to) {
    link(from, to).silent++;
  }

  /** Returns the counters of one direction. */
  public NetCounters counters(String from, String to) {
    return link(from, to).counters();
  }

  /** Returns the counters of the whole network. */
  public NetCounters counters() {
    return links.values().stream()
        .flatMap(row -> row.values().stream())
        .map(Link::counters)
        .reduce(NetCounters.NONE, NetCounters::plus);
  }

  /** Returns the datagram faults of one direction. */
  public DatagramFaultState datagrams(String from, String to) {
    return link(from, to).datagrams();
  }

  /**
   * Returns when a fault last rejected an attempt on a link, or added half a second to a message;
   * -1 if never.
   */
  public long obstructedNanos(String from, String to) {
    Link link = linksFrom(from).get(to);
    return link == null ? -1 : link.obstructedNanos;
  }

  /** Sets whether connection attempts from one host to another are rejected. */
  public void rejectConnections(String from, String to, boolean rejects) {
    link(from, to).rejecting = rejects;
  }

  /** Returns whether a fault rejects a connection that is computed and not sent, and counts it. */
  public boolean rejectsConnection(String from, String to) {
    Link link = link(from, to);
    if (link.rejecting) {
      link.rejected++;
      link.obstructedNanos = queue.nowNanos();
    }
    return link.rejecting;
  }

  /** Returns a machine's local clock. */
  public LocalClock clock(String host) {
    return host(host).clock;
  }

  boolean isUp(String host) {
    return host(host).up;
  }

  Link link(String from, String to) {
    Map<String, Link> row = linksFrom(from);
    Link link = row.get(to);
    if (link == null) {
      link = new Link(streams, from, to, usualDelay);
      row.put(to, link);
      newLinks.accept(from, to);
    }
    return link;
  }

  private Map<String, Link> linksFrom(String from) {
    return links.computeIfAbsent(from, _ -> new HashMap<>());
  }

  Host host(String name) {
    Host known = hosts.get(name);
    return known != null
        ? known
        : hosts.computeIfAbsent(name, _ -> new Host(name, new LocalClock(queue)));
  }

  /** Adds a process to its host, which is then up, and retransmits the data stalled for it. */
  void start(NodeGate process) {
    process.host().processes.add(process);
    process.host().up = true;
    for (SimConnection connection : connections.values()) {
      connection.release();
    }
  }

  /** Kills a process. The kernel resets its connections and rejects new ones. */
  void kill(NodeGate process) {
    terminate(process, false);
  }

  /** Cuts a machine's power. Its connections are silent from now on. */
  void crash(String name) {
    Host host = host(name);
    host.up = false;
    List.copyOf(host.processes).forEach(process -> terminate(process, true));
  }

  private static void terminate(NodeGate process, boolean silently) {
    process.host().terminate(process);
    for (SimConnection connection : List.copyOf(process.host().connections)) {
      connection.processTerminated(process, silently);
    }
  }

  /** Listens on a port of a process's host. Returns false if it is in use. */
  boolean listen(NodeGate process, int port, SimServer server) {
    return process.host().listen(port, process, server);
  }

  void unlisten(SimAddress address, SimServer server) {
    host(address.host()).unlisten(address.port(), server);
  }

  /**
   * Starts the three-way handshake. A blocked link or a host that is down can stop any of its
   * messages.
   */
  SimConnection dial(NodeGate from, SimAddress to, Endpoint endpoint) {
    var connection = new SimConnection(this, ++connectionIds, from, host(to.host()), to, endpoint);
    connections.put(connection.id(), connection);
    connection.hosts().forEach(host -> host.connections.add(connection));
    Link there = link(from.host().name, to.host());
    travel(there, () -> onDial(connection, there, to));
    return connection;
  }

  private void onDial(SimConnection connection, Link there, SimAddress to) {
    Host target = host(to.host());
    Link back = link(to.host(), there.from);
    if (!target.up || connection.filtered(true)) {
      there.silent++;
    } else if (there.rejecting
        || target.server(to.port()) == null
        || !handshake.test(there.from, to.host())) {
      there.rejected++;
      if (there.rejecting) {
        there.obstructedNanos = queue.nowNanos();
      }
      travel(back, () -> connection.end(false, "connection refused: " + to));
    } else {
      travel(back, () -> onSynAck(connection));
    }
  }

  private static void onSynAck(SimConnection connection) {
    if (connection.receives(false)) {
      connection.onSynAck();
    }
  }

  /** Sends one handshake message, which a blocked link drops. */
  private void travel(Link link, Runnable arrival) {
    long delay = link.drawDelay(queue.nowNanos());
    queue
        .after(
            delay,
            () -> {
              if (link.blocked) {
                link.silent++;
              } else {
                arrival.run();
              }
            })
        .endsTransit();
  }

  void forget(SimConnection connection) {
    connections.remove(connection.id());
    connection.hosts().forEach(host -> host.connections.remove(connection));
  }

  private void release(String from, String to) {
    between(from, to).forEach(SimConnection::release);
  }

  private List<SimConnection> between(String one, String other) {
    Host fewer = host(host(one).connections.size() < host(other).connections.size() ? one : other);
    return fewer.connections.stream().filter(connection -> connection.between(one, other)).toList();
  }
}
