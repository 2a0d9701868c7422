package dev.swarmsim.kubernetes.apiserver;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.etcd.StoreTransaction;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.RuleTable;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.List;

/** The writes of one request, and how objects are stored in etcd. */
final class Transactions {
  /** The prefix of the keys that reserve an address or a port. */
  static final String UNIQUE = "unique/";

  private final WatchCache cache;
  private final List<StoreTransaction.Put> puts = new ArrayList<>();

  Transactions(WatchCache cache) {
    this.cache = cache;
  }

  ObjectCache objects() {
    return cache.objects();
  }

  List<StoreTransaction.Put> puts() {
    return puts;
  }

  /**
   * Adds the write of an object. It must be the last of its request, whose response has its
   * revision.
   *
   * @param old empty for a new object
   * @param object null to delete it
   */
  void write(ApiKind kind, Tree old, Tree object) {
    if (object == null || !Tree.same(old.get("spec"), object.get("spec"))) {
      List<String> before = RuleTable.of(kind).uniqueKeys(old);
      List<String> after = object == null ? List.of() : RuleTable.of(kind).uniqueKeys(object);
      before.stream()
          .filter(key -> !after.contains(key))
          .forEach(key ->
              puts.add(new StoreTransaction.Put(UNIQUE + key, cache.uniqueRevision(key), null)));
      after.stream()
          .filter(key -> !before.contains(key))
          .forEach(key -> puts.add(new StoreTransaction.Put(UNIQUE + key, 0, Tree.EMPTY)));
    }
    puts.add(
        new StoreTransaction.Put(
            kind.plural() + "/" + kind.key(object == null ? old : object), old.revision(), object));
  }
}
