package dev.swarmsim.simulator.kube.etcd;

import dev.swarmsim.kubernetes.etcd.RevisionStore;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.simulator.kube.wire.KubeMessage;
import dev.swarmsim.simulator.kube.wire.MessagePort;
import dev.swarmsim.simulator.machine.SimProcess;
import dev.swarmsim.simulator.machine.disk.SimDisk;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Sends an etcd member's responses to its API server and to operators, and holds them back while
 * the member is being defragmented.
 *
 * <p>A defragmentation locks the database, but not Raft's log. So the member still votes,
 * replicates and leads, and the other members serve their clients.
 */
final class ClientChannel {
  /** etcd 3.5.30 copied databases of 30 to 630 MB at about 100 MB a second. */
  private static final long NANOS_PER_BYTE = 10;

  /** The time for an empty database in the same measurement. */
  private static final long SETUP_NANOS = 5 * Times.MILLISECOND;

  /** bbolt syncs the new file when it creates it, and twice for a commit. */
  private static final int SYNCS = 3;

  private final MessagePort port;
  private final String server;
  private final SimProcess process;
  private final SimDisk disk;

  /** The responses that wait. They refer only to what the member has received meanwhile. */
  private final Deque<Runnable> held = new ArrayDeque<>();

  private boolean subscribed;
  private boolean locked;

  ClientChannel(MessagePort port, String machine, SimProcess process, SimDisk disk) {
    this.port = port;
    this.server = machine + ":" + MessagePort.API_SERVER;
    this.process = process;
    this.disk = disk;
  }

  void subscribe() {
    subscribed = true;
  }

  boolean isSubscribed() {
    return subscribed;
  }

  void lost(String peer) {
    subscribed &= !peer.equals(server);
  }

  /**
   * Sends a message to the API server if it is subscribed. A server that may have missed changes
   * gets nothing, since it would conclude from a reply that it is up to date.
   */
  void send(KubeMessage message) {
    if (subscribed) {
      whenUnlocked(() -> port.send(server, message));
    }
  }

  void whenUnlocked(Runnable response) {
    if (locked) {
      held.add(response);
    } else {
      response.run();
    }
  }

  /** Returns how long it takes to defragment a store on this disk, unless that stalls. */
  long copyNanos(RevisionStore store) {
    return SETUP_NANOS + NANOS_PER_BYTE * store.usedBytes() + SYNCS * disk.meanSyncNanos();
  }

  /** Holds all responses for a time, and after that for as long as the disk stalls. */
  void lock(long nanos) {
    locked = true;
    process.afterVirtual(nanos, this::unlock);
  }

  private void unlock() {
    if (disk.faults().stalled()) {
      disk.faults().await(() -> process.run(this::unlock));
      return;
    }
    locked = false;
    while (!locked && !held.isEmpty()) {
      held.remove().run();
    }
  }
}
