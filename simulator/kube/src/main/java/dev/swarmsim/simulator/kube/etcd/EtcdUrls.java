package dev.swarmsim.simulator.kube.etcd;

import dev.swarmsim.kubernetes.etcd.EtcdPeer;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.simulator.kube.wire.MessagePort;
import dev.swarmsim.simulator.machine.Infrastructure;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The URLs of etcd, and the machines that they mean. The name of a machine may stand for its
 * address.
 */
public record EtcdUrls(Infrastructure infrastructure) {
  public static final int CLIENT_PORT = 2379;

  private static final Pattern URL = Pattern.compile("(https?)://([\\w.-]+):([0-9]{1,5})");

  public String peerUrl(String machine) {
    return url(machine, MessagePort.ETCD);
  }

  public String clientUrl(String machine) {
    return url(machine, CLIENT_PORT);
  }

  private String url(String machine, int port) {
    return "https://" + infrastructure.machine(machine).plan().ip() + ":" + port;
  }

  /** Returns the machine that has a name or an address. */
  public Optional<String> machine(String host) {
    return infrastructure.names().stream()
        .filter(name -> name.equals(host) || infrastructure.machine(name).plan().ip().equals(host))
        .findFirst();
  }

  /** Returns the machine whose etcd other members reach at a URL; it listens only with TLS. */
  public Optional<String> peerMachine(String url) {
    Matcher parts = URL.matcher(url);
    boolean listens =
        parts.matches()
            && parts.group(1).equals("https")
            && Integer.parseInt(parts.group(3)) == MessagePort.ETCD;
    return listens ? machine(parts.group(2)) : Optional.empty();
  }

  /**
   * Returns a peer URL with an address in place of a machine's name.
   *
   * @throws EtcdException if it is no URL
   */
  public String canonical(String url) {
    Matcher parts = URL.matcher(url);
    if (url.contains(",")) {
      throw EtcdException.lacking("swarmsim simulates one peer URL for each member, not " + url);
    } else if (!url.startsWith("http://") && !url.startsWith("https://")) {
      throw new EtcdException("URL scheme must be http, https, unix, or unixs: " + url);
    } else if (!parts.matches()) {
      throw new EtcdException("URL address does not have the form \"host:port\": " + url);
    }
    String host =
        machine(parts.group(2))
            .map(name -> infrastructure.machine(name).plan().ip())
            .orElse(parts.group(2));
    return parts.group(1) + "://" + host + ":" + parts.group(3);
  }

  /**
   * Returns the peer URLs in a value of {@code --initial-cluster}, by name.
   *
   * @throws EtcdException if it is malformed, or has a name or a URL twice
   */
  public SortedMap<String, String> cluster(String text) {
    var members = new TreeMap<String, String>();
    for (String member : text.split(",", -1)) {
      String[] pair = member.strip().split("=", 2);
      String url = canonical(pair.length == 2 ? pair[1] : "");
      if (members.containsValue(url)) {
        throw new EtcdException("initial cluster %s has duplicate url".formatted(text));
      } else if (members.put(pair[0], url) != null) {
        throw EtcdException.lacking(
            "swarmsim simulates one peer URL for each member, and \"%s\" has two"
                .formatted(pair[0]));
      }
    }
    return members;
  }

  /** Returns a member as Raft knows it. If no machine has its URL, messages to it are dropped. */
  Member raftMember(EtcdPeer peer) {
    var id = new MemberId(peer.number());
    return peerMachine(peer.peerUrl())
        .map(machine -> new Member(id, machine + ":" + MessagePort.ETCD, machine))
        .orElseGet(
            () -> new Member(id, peer.peerUrl(), peer.isStarted() ? peer.name() : peer.peerUrl()));
  }

  /** Returns an id in the way of etcd, which hashes the same texts with SHA-1. */
  public static long id(String text) {
    try {
      byte[] hash =
          MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
      // The first digit is never 0, so that an id has one spelling in all output.
      return ByteBuffer.wrap(hash).getLong() | 1L << 60;
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("every Java platform has SHA-256", impossible);
    }
  }
}
