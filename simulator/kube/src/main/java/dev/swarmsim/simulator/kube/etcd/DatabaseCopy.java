package dev.swarmsim.simulator.kube.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.swarmsim.kubernetes.etcd.RevisionStore;
import dev.swarmsim.kubernetes.etcd.StoreCodec;
import dev.swarmsim.simulator.kube.plane.StoreHistory;

/**
 * A copy of one member's database, such as {@code etcdctl snapshot save} writes.
 *
 * @param data the encoded store
 * @param fileBytes the size of the real file
 * @param history that of the member
 */
public record DatabaseCopy(ByteString data, long fileBytes, StoreHistory history) {

  static DatabaseCopy of(RevisionStore store, long fileBytes, StoreHistory history) {
    return new DatabaseCopy(
        UnsafeByteOperations.unsafeWrap(StoreCodec.encode(store)), fileBytes, history);
  }

  /** Returns its revision, for which it decodes all keys. */
  public long revision() {
    return store().revision();
  }

  /** Returns a new store with its keys. */
  public RevisionStore store() {
    return StoreCodec.store(data.toByteArray());
  }
}
