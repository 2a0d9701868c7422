package dev.swarmsim.simulator.kube.wire;

import com.google.protobuf.ByteString;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.api.ObjectFilter;
import dev.swarmsim.kubernetes.api.WatchEvent;
import dev.swarmsim.kubernetes.apiserver.EtcdClient;
import dev.swarmsim.kubernetes.etcd.StoreChange;
import dev.swarmsim.kubernetes.etcd.StoreTransaction;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.raft.transport.RaftEnvelope;
import dev.swarmsim.simulator.base.gap.Gap;
import java.util.List;
import java.util.Optional;

/**
 * A message between two processes. An id is unique among all processes that ever had its sender's
 * address.
 */
public sealed interface KubeMessage {
  /**
   * Between etcd members, with the ids that {@code rafthttp} sends in its headers.
   *
   * @param history the sender's; see {@link StorePosition}
   * @param to 0 if the sender knows no id
   */
  record ToPeer(long cluster, int history, long from, long to, Peer body) implements KubeMessage {}

  /** What one member of etcd sends to another. */
  sealed interface Peer {}

  /** Opens a stream, for a member that has nothing else to send. */
  record Dial() implements Peer {}

  /** The response to a member that has been removed. */
  record Gone() implements Peer {}

  record Raft(RaftEnvelope envelope) implements Peer {}

  /** A follower's proposal for the leader. */
  record Forwarded(ByteString command) implements Peer {}

  record ReadIndex(long id) implements Peer {}

  record ReadIndexReply(long id, long index) implements Peer {}

  /** From an API server to its etcd member. */
  sealed interface ToStore extends KubeMessage {}

  /**
   * Asks for all changes after a position.
   *
   * @param watched the revision of the server's watch cache, which is ahead after a restore
   */
  record Subscribe(StorePosition after, long watched) implements ToStore {}

  record Commit(long id, List<StoreTransaction.Put> puts, long compactTo) implements ToStore {}

  record CatchUp(long id) implements ToStore {}

  /** From an etcd member to its API server. */
  sealed interface FromStore extends KubeMessage {}

  /**
   * All keys.
   *
   * @param unwatched the changes after the watched revision; empty if they have been compacted
   */
  record Contents(
      StorePosition at, List<StoreChange> entries, Optional<List<StoreChange>> unwatched)
      implements FromStore {}

  record Changes(List<StoreChange> changes) implements FromStore {}

  record StoreReply(long id, EtcdClient.Ending ending, long revision) implements FromStore {}

  /** From a component to an API server. */
  sealed interface ToServer extends KubeMessage {}

  record Call(long id, ApiRequest request) implements ToServer {}

  /**
   * Asks for a list, and then for its changes.
   *
   * @param after how far an earlier watch has come
   */
  record Watch(long id, ObjectFilter filter, StorePosition after) implements ToServer {}

  /** Tests the connection, and names the watches that the client has. */
  record Ping(List<Long> watches) implements ToServer {}

  /** Output of a {@link OpenStream}; channel 1 is standard output, and 2 standard error. */
  record StreamOutput(long id, int channel, String text, Optional<Gap> omission)
      implements ToServer {}

  /**
   * The end of a stream, with the exit code of a command or an error.
   *
   * @param gap what the command has needed and is not simulated
   */
  record StreamEnd(long id, int exitCode, String error, Optional<Gap> gap) implements ToServer {}

  /** From an API server to a component. */
  sealed interface FromServer extends KubeMessage {}

  record Reply(long id, ApiResult result) implements FromServer {}

  record Listed(long watch, List<Tree> objects, StorePosition at) implements FromServer {}

  /** The watch is open, but it waits for a revision that etcd has given up. */
  record Waiting(long watch) implements FromServer {}

  record Changed(long watch, WatchEvent event) implements FromServer {}

  record WatchEnded(long watch) implements FromServer {}

  /** Stands for the bookmarks of all watches. */
  record Pong(long revision) implements FromServer {}

  /** Names the rare kinds that have objects, so that the client can start to watch them. */
  record KindsInUse(List<ApiKind> kinds) implements FromServer {}

  /** From an API server to a kubelet. */
  sealed interface ToKubelet extends KubeMessage {}

  /**
   * Opens a container's log, or a process in it. The first output, which may be empty, confirms it.
   *
   * @param kind log, exec, attach, or forward for one HTTP request to a port
   * @param containerId for forward, the uid of the pod
   * @param options the parameters of the request; {@code command} is a list
   */
  record OpenStream(long id, String kind, String containerId, Tree options) implements ToKubelet {}

  /** Standard input; empty at its end. */
  record StreamInput(long id, Optional<String> text) implements ToKubelet {}

  record CloseStream(long id) implements ToKubelet {}
}
