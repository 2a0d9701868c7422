package dev.swarmsim.simulator.swarm.world.node;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The IP address of a machine, and the address under which its swarm knows it.
 *
 * <p>The simulated network routes by hostname, so that traces and faults name machines. IP
 * addresses appear wherever Docker shows or compares them.
 */
public final class MachineAddress {
  private static final String UNSPECIFIED = "0.0.0.0";
  private static final String OCTET = "(25[0-5]|2[0-4]\\d|1?\\d?\\d)";
  private static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");

  private final String hostname;
  private final Runnable changed;
  private String ip;
  private Optional<String> secondary = Optional.empty();
  private boolean advertises;
  private Optional<String> dataPath = Optional.empty();
  private String registered;
  private String announced;

  /** The registered address, if the machine still had it when it advertised another one. */
  private Optional<String> earlier = Optional.empty();

  MachineAddress(String hostname, String ip, Runnable changed) {
    this.changed = changed;
    this.hostname = hostname;
    this.ip = ip;
    this.registered = ip;
    this.announced = ip;
  }

  /** Returns the address that the machine currently uses for swarm traffic. */
  public String current() {
    return secondary.orElse(ip);
  }

  /** Returns the address in the Raft membership, which SwarmKit never updates. */
  public String registered() {
    return registered;
  }

  /**
   * Returns the source address of a manager's calls to itself. Without an advertise address that is
   * its listen address (moby issue 35437).
   */
  public String local() {
    return advertises ? announced : UNSPECIFIED;
  }

  /** Returns whether the machine has this address. */
  public boolean has(String address) {
    return ip.equals(address) || current().equals(address) || earlier.equals(Optional.of(address));
  }

  /**
   * Returns whether the daemon still advertises an address that the machine has lost. Docker stores
   * that of {@code swarm init}, and of a join with {@code --advertise-addr}.
   */
  public boolean advertisesLostAddress() {
    return advertises && !has(announced);
  }

  /** Accepts no value, the hostname, the only interface, or any specific IPv4 address. */
  public boolean canAdvertise(String address) {
    String host = host(address);
    return host.isEmpty() || host.equals(hostname) || host.equals("eth0") || isSpecific(host);
  }

  /**
   * Applies {@code --advertise-addr}. An IP address that the machine does not have becomes its
   * secondary address, so that commands from tutorials work unchanged.
   *
   * @param address empty, or not valid, to let the other nodes detect the address
   */
  public void advertise(String address) {
    advertise(address, false);
  }

  /**
   * Applies {@code --advertise-addr}.
   *
   * @param keepsLog whether the node keeps its Raft log, and with it the registered address, as in
   *     a forced new cluster (SwarmKit, {@code loadAndStart})
   */
  public void advertise(String address, boolean keepsLog) {
    earlier = Optional.of(registered).filter(old -> keepsLog && has(old));
    String host = host(address);
    advertises = !host.isEmpty() && canAdvertise(address);
    secondary = Optional.of(host).filter(MachineAddress::isSpecific);
    if (!keepsLog) {
      register();
    }
    announced = current();
    changed.run();
  }

  /** Accepts no value, the only interface, or any specific IPv4 address without a port. */
  public static boolean isDataPath(String address) {
    return address.isEmpty() || address.equals("eth0") || isSpecific(address);
  }

  /** Applies {@code --data-path-addr}; empty for the advertised address. */
  public void dataPath(String address) {
    dataPath = Optional.of(address).filter(given -> isSpecific(given) && !ip.equals(given));
    changed.run();
  }

  /** Returns the data path address if it is not one that the machine uses for other traffic. */
  public Optional<String> separateDataPath() {
    return dataPath.filter(address -> !has(address));
  }

  /** Takes the address under which a restored Raft log knows this node. */
  public void restore(String inLog) {
    registered = inLog;
    announced = inLog;
    earlier = Optional.empty();
    changed.run();
  }

  /** Records the current address as the one with which the node enters a Raft group. */
  public void register() {
    registered = current();
    announced = registered;
    changed.run();
  }

  /** Replaces all addresses of the machine. */
  public void change(String address) {
    ip = address;
    secondary = Optional.empty();
    earlier = Optional.empty();
    changed.run();
  }

  private static boolean isSpecific(String host) {
    return IPV4.matcher(host).matches() && !host.equals(UNSPECIFIED);
  }

  private static String host(String address) {
    return !address.contains(":") ? address : address.replaceFirst(":\\d+$", "");
  }
}
