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
import java.util.List;
import java.util.Optional;

/**
 * A message between two processes. An id is unique among all processes that ever had its sender's
 * address.
 */
public sealed interface KubeMessage {
  /** Between etcd members. */
  sealed interface Peer extends KubeMessage {}

  record Raft(RaftEnvelope envelope) implements Peer {}

  /** A follower's proposal for the leader. */
  record Forwarded(ByteString command) implements Peer {}

  record ReadIndex(long id) implements Peer {}

  record ReadIndexReply(long id, long index) implements Peer {}

  /** From an API server to its etcd member. */
  sealed interface ToStore extends KubeMessage {}

  /** Asks for all changes after a revision; 0 for all keys. */
  record Subscribe(long after) implements ToStore {}

  record Commit(long id, List<StoreTransaction.Put> puts, long compactTo) implements ToStore {}

  record CatchUp(long id) implements ToStore {}

  /** From an etcd member to its API server. */
  sealed interface FromStore extends KubeMessage {}

  record Contents(long revision, List<StoreChange> entries) implements FromStore {}

  record Changes(List<StoreChange> changes) implements FromStore {}

  record StoreReply(long id, EtcdClient.Ending ending, long revision) implements FromStore {}

  /** From a component to an API server. */
  sealed interface ToServer extends KubeMessage {}

  record Call(long id, ApiRequest request) implements ToServer {}

  /** Asks for a list, and then for its changes. */
  record Watch(long id, ObjectFilter filter) implements ToServer {}

  /** Tests the connection, and names the watches that the client has. */
  record Ping(List<Long> watches) implements ToServer {}

  /** Output of a {@link OpenStream}; channel 1 is standard output, and 2 standard error. */
  record StreamOutput(long id, int channel, String text) implements ToServer {}

  /** The end of a stream, with the exit code of a command or an error. */
  record StreamEnd(long id, int exitCode, String error) implements ToServer {}

  /** From an API server to a component. */
  sealed interface FromServer extends KubeMessage {}

  record Reply(long id, ApiResult result) implements FromServer {}

  record Listed(long watch, List<Tree> objects) implements FromServer {}

  record Changed(long watch, WatchEvent event) implements FromServer {}

  record WatchEnded(long watch) implements FromServer {}

  record Pong() implements FromServer {}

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
