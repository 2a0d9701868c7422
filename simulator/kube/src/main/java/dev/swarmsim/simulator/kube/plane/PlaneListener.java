package dev.swarmsim.simulator.kube.plane;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.api.WatchEvent;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.etcd.MemberTable;
import dev.swarmsim.kubernetes.etcd.StoreChange;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.machine.check.RaftStart;
import dev.swarmsim.simulator.machine.check.RaftStep;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Receives what happens in the control plane. It must not change the simulation. */
public interface PlaneListener {

  /** Called when a member of etcd starts; its group has the number of its history. */
  default void started(int group, RaftStart start, MemberId member) {}

  default void stepped(int group, RaftStep step) {}

  /** Called on checks for each change that a member of etcd makes to its store. */
  default void applied(String node, StoreChange change) {}

  /** Called on checks when a member has applied a change of the members. */
  default void membersChanged(String node, long index, MemberTable table) {}

  /** Called on checks when a member has taken the members from a snapshot. */
  default void membersLoaded(String node, long index, MemberTable table) {}

  /** Called on checks when a leader has applied entries, once the members have ever changed. */
  default void leads(String node, RaftNode raft, MemberTable table) {}

  /** Called once for each change of an object, when the first member applies it. */
  default void committed(CommittedChange change) {}

  /** Called when an API server receives all keys from etcd, or another history begins with them. */
  default void loaded(String node, long revision, List<StoreChange> entries) {}

  /**
   * Called before an API server puts a change into its cache.
   *
   * @param revision that of the cache
   */
  default void caching(String node, long revision, StoreChange change) {}

  /** Called when an API server receives a request from a component, before {@link #began}. */
  default void called(ApiRequest request) {}

  /** Called when a client outside the cluster turns to an API server. */
  default void visited() {}

  /** Called when an API server begins any request; returns the receiver of its result. */
  default Optional<Consumer<ApiResult>> began(String node, ApiRequest request) {
    return Optional.empty();
  }

  /** Called when a watch has listed the cache; returns the receiver of its events. */
  default Optional<Consumer<WatchEvent>> opened(ServedWatch watch) {
    return Optional.empty();
  }

  /** Called when a snapshot of etcd has been saved under a name or path. */
  default void saved(String name, LongSupplier revision) {}

  /** Called when a scheduler or controller manager exits, because it could not renew its lease. */
  default void leaseLost(String node, String program) {}

  /** Called when a controller has decided what to do about a key. */
  default void planned(String controller, String key, SyncPlan plan) {}
}
