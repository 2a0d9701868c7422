package dev.swarmsim.simulator.kube.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.swarmsim.kubernetes.etcd.MemberChange;
import dev.swarmsim.kubernetes.etcd.MemberTable;
import dev.swarmsim.kubernetes.etcd.RevisionStore;
import dev.swarmsim.kubernetes.etcd.StoreCodec;
import java.nio.ByteBuffer;

/** What a member has applied of its log: the store and the table of members. */
record EtcdState(RevisionStore store, MemberTable table) {

  /** Returns the data of a snapshot of Raft. */
  ByteString encode() {
    byte[] members = table.encode();
    byte[] keys = StoreCodec.encode(store);
    return UnsafeByteOperations.unsafeWrap(
        ByteBuffer.allocate(Integer.BYTES + members.length + keys.length)
            .putInt(members.length)
            .put(members)
            .put(keys)
            .array());
  }

  static EtcdState decode(ByteString data) {
    int keys =
        Integer.BYTES + ByteBuffer.wrap(data.substring(0, Integer.BYTES).toByteArray()).getInt();
    return new EtcdState(
        StoreCodec.store(data.substring(keys).toByteArray()),
        MemberTable.decode(data.substring(Integer.BYTES, keys).toByteArray()));
  }

  /** Returns the state after a change of members, which may be rejected. */
  EtcdState after(MemberChange change) {
    return table.rejection(change).isPresent() ? this : new EtcdState(store, table.after(change));
  }
}
