package dev.swarmsim.simulator.kube.plugin;

import dev.swarmsim.kubernetes.etcd.StoreChange;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.etcd.EtcdMember;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The objects in the store of one etcd member, which may be behind what is committed. */
final class MemberObjects {
  /** By the first part of their keys, which is the plural of a kind; looked up only. */
  private final Map<String, List<Tree>> objects = new HashMap<>();

  MemberObjects(EtcdMember member) {
    for (StoreChange entry : member.store().entries()) {
      String plural = entry.key().substring(0, entry.key().indexOf('/'));
      objects.computeIfAbsent(plural, _ -> new ArrayList<>()).add(entry.value());
    }
  }

  /** Returns the objects of a kind, oldest first. */
  List<Tree> all(ApiKind kind) {
    return objects.getOrDefault(kind.plural(), List.of());
  }

  /** Returns their number by kind, without kinds that have none. */
  SortedMap<String, Integer> counts() {
    var counts = new TreeMap<String, Integer>();
    for (ApiKind kind : ApiKind.values()) {
      for (Tree object : all(kind)) {
        counts.merge(
            kind == ApiKind.CUSTOM ? ApiKind.qualifiedKind(object) : kind.plural(),
            1,
            Integer::sum);
      }
    }
    return counts;
  }
}
