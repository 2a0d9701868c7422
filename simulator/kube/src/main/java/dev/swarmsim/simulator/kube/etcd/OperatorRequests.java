package dev.swarmsim.simulator.kube.etcd;

import com.google.protobuf.ByteString;
import dev.swarmsim.kubernetes.etcd.DatabaseFile;
import dev.swarmsim.kubernetes.etcd.EtcdError;
import dev.swarmsim.kubernetes.etcd.EtcdPeer;
import dev.swarmsim.kubernetes.etcd.MemberChange;
import dev.swarmsim.kubernetes.etcd.StoreTransaction;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.simulator.machine.SimProcess;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** The requests of etcdctl and kubeadm to one member. They have negative ids. */
public final class OperatorRequests {
  private final EtcdMember member;
  private final ClientChannel clients;
  private final DatabaseFile file;
  private final SimProcess process;
  private final PeerLinks links;
  private final EtcdFlags flags;
  private final long timeoutNanos;

  /** Receivers of the results, by the ids of the requests. */
  private final Map<Long, Consumer<Optional<EtcdError>>> waiting = new TreeMap<>();

  OperatorRequests(
      EtcdMember member,
      ClientChannel clients,
      DatabaseFile file,
      SimProcess process,
      PeerLinks links,
      EtcdFlags flags) {
    this.member = member;
    this.clients = clients;
    this.file = file;
    this.process = process;
    this.links = links;
    this.flags = flags;
    this.timeoutNanos = flags.requestTimeoutNanos();
  }

  /** Runs a request on its process. The following methods must be called there. */
  public void serve(Runnable request) {
    process.run(() -> clients.whenUnlocked(request));
  }

  /** Returns how long a defragmentation would block the member. */
  public long defragmentationNanos() {
    return clients.copyNanos(member.store());
  }

  /** Shrinks the file. The member responds to no client until that has ended. */
  public void defragment(Runnable ended) {
    // A real member applies no entry meanwhile, so each later one finds the small file.
    file.defragment(member.store());
    clients.lock(defragmentationNanos());
    clients.whenUnlocked(ended);
  }

  /**
   * Waits until it has applied all that was committed before the call.
   *
   * @param nanos when the client gives up; until then the request may wait for a leader
   */
  public void read(long nanos, Consumer<Optional<EtcdError>> result) {
    request(nanos, _ -> Optional.empty(), result);
  }

  /** Proposes a change of members, unless the strict check objects; see {@link #read}. */
  public void change(
      MemberChange.Kind kind, EtcdPeer peer, long nanos, Consumer<Optional<EtcdError>> result) {
    Optional<EtcdError> objection =
        flags.isOn(EtcdFlags.STRICT)
            ? member
                .table()
                .objection(
                    kind,
                    peer,
                    one -> links.isHealthy(member, one),
                    one -> links.isConnected(member, one))
            : Optional.empty();
    if (objection.isPresent()) {
      result.accept(objection);
    } else {
      request(
          nanos,
          id ->
              Optional.of(
                  ByteString.copyFrom(
                      new MemberChange(member.machine() + " " + id, kind, peer).encode())),
          result);
    }
  }

  /** Proposes the end of the alarm; see {@link #read}. */
  public void disarm(long nanos, Consumer<Optional<EtcdError>> result) {
    request(
        nanos,
        id ->
            Optional.of(
                member
                    .group()
                    .encode(
                        new StoreTransaction(
                            member.machine() + " " + id,
                            List.of(),
                            0,
                            StoreTransaction.Purpose.DISARM),
                        member.store())),
        result);
  }

  private void request(
      long nanos,
      LongFunction<Optional<ByteString>> command,
      Consumer<Optional<EtcdError>> result) {
    long id = -member.nextId();
    waiting.put(id, result);
    process.after(timeoutNanos, () -> finish(id, Optional.of(EtcdError.TIMED_OUT)));
    member.submit(id, Math.min(nanos, timeoutNanos), command.apply(id));
  }

  void finish(long id, Optional<EtcdError> error) {
    Optional.ofNullable(waiting.remove(id))
        .ifPresent(result -> clients.whenUnlocked(() -> result.accept(error)));
  }

  /** Transfers its leadership, and notifies the client if that succeeds within a time. */
  public void transferTo(EtcdPeer peer, long nanos, Runnable done) {
    var target = new MemberId(peer.number());
    member.input(new Input.TransferLeadership(member.nextId(), target));
    awaitLeader(target, process.nowNanos() + nanos, done);
  }

  private void awaitLeader(MemberId target, long endNanos, Runnable done) {
    if (member.raft().leader().equals(Optional.of(target))) {
      done.run();
    } else if (process.nowNanos() < endNanos) {
      process.after(member.raft().config().tickNanos(), () -> awaitLeader(target, endNanos, done));
    }
  }
}
