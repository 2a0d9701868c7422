package dev.swarmsim.simulator.kube.diagram;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.etcd.MemberChange;
import dev.swarmsim.kubernetes.etcd.StoreTransaction;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.etcd.EtcdUrls;
import dev.swarmsim.simulator.run.cluster.NodeStates;
import dev.swarmsim.simulator.run.diagram.EntryName;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;

/** Names the entries of etcd's log; see {@link EntryName}. */
final class KubeEntryNames {
  private KubeEntryNames() {}

  /**
   * Names a transaction by its first write.
   *
   * @param objects as they are before it is applied
   */
  static EntryName of(StoreTransaction transaction, ObjectCache objects) {
    if (transaction.puts().isEmpty()) {
      return switch (transaction.purpose()) {
        case REQUEST -> new EntryName("compaction", false);
        case COMPACT -> new EntryName("compaction", true);
        case RAISE_ALARM -> new EntryName("alarm NOSPACE", false);
        case DISARM -> new EntryName("disarm the alarm", true);
      };
    }
    StoreTransaction.Put put = transaction.puts().getFirst();
    int slash = put.key().indexOf('/');
    String key = put.key().substring(slash + 1);
    return ApiKind.withPlural(put.key().substring(0, slash))
        .map(kind ->
            of(
                kind,
                key.substring(key.indexOf('/') + 1),
                objects.find(kind, key).orElse(Tree.EMPTY),
                Objects.requireNonNullElse(put.value(), Tree.EMPTY)))
        .orElseGet(() -> new EntryName("allocate an address", false));
  }

  static EntryName of(MemberChange change, EtcdUrls urls) {
    String member = urls.peerMachine(change.peer().peerUrl()).orElse(change.peer().hexId());
    return new EntryName(
        NodeStates.word(change.kind()) + " member " + member,
        change.kind() != MemberChange.Kind.PUBLISH);
  }

  private static EntryName of(ApiKind kind, String name, Tree before, Tree after) {
    String subject = kind.kind().toLowerCase(Locale.ROOT) + " " + name;
    Tree object = after.isEmpty() ? before : after;
    boolean byHand = object.has("metadata.managedFields") && Owners.controller(object).isEmpty();
    if (kind == ApiKind.EVENT) {
      return new EntryName("event " + object.text("reason"), false);
    } else if (kind == ApiKind.LEASE) {
      boolean taken =
          before.has("spec.holderIdentity")
              && !before.text("spec.holderIdentity").equals(after.text("spec.holderIdentity"));
      return new EntryName(taken ? "new " + name.replace("kube-", "") : "renew " + subject, taken);
    } else if (before.isEmpty() || after.isEmpty() || after.isDeleting() != before.isDeleting()) {
      return new EntryName(
          (before.isEmpty() ? "create " : "delete ")
              + (kind == ApiKind.SERVICE || !byHand ? subject : name),
          byHand);
    } else if (kind == ApiKind.NODE) {
      return node(name, before, after);
    } else if (kind == ApiKind.POD && !Pods.node(before).equals(Pods.node(after))) {
      return new EntryName(name + " to " + Pods.node(after), false);
    } else if (byHand && before.number("spec.replicas") != after.number("spec.replicas")) {
      return new EntryName("scale " + name + "=" + after.number("spec.replicas"), true);
    } else if (byHand && !image(before).equals(image(after))) {
      return new EntryName(name + " to " + image(after), true);
    }
    boolean edited =
        !before.tree("spec").equals(after.tree("spec"))
            || !before.labels().equals(after.labels())
            || !before.tree("data").equals(after.tree("data"));
    return edited || !object.has("status")
        ? new EntryName("update " + (byHand ? name : subject), byHand && edited)
        : new EntryName("status of " + subject, false);
  }

  private static String image(Tree workload) {
    return workload.trees("spec.template.spec.containers").stream()
        .map(one -> one.text("image"))
        .collect(Collectors.joining(", "));
  }

  private static EntryName node(String name, Tree before, Tree after) {
    boolean ready = Conditions.holds(after, "Ready");
    if (before.flag("spec.unschedulable") != after.flag("spec.unschedulable")) {
      return new EntryName(
          (after.flag("spec.unschedulable") ? "cordon " : "uncordon ") + name, true);
    }
    return ready == Conditions.holds(before, "Ready")
        ? new EntryName("update node " + name, false)
        : new EntryName(name + (ready ? " is Ready" : " is NotReady"), !ready);
  }
}
