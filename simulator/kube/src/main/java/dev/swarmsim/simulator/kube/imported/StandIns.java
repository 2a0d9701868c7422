package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a copy does in place of programs that only the real cluster has. A saved run keeps this in
 * its cluster file.
 *
 * @param operators the kinds of owners whose pods are replaced, as {@link #kindOf} names them
 * @param liftedBudgets the keys of the disruption budgets that the copy lacks
 * @param finalizers those that hold up nothing
 * @param nodeGroups the most nodes of each group, by {@code LABEL=VALUE}, or by {@code *} for all
 *     workers
 * @param lazy whether a healthy pod's containers start only when something happens to it
 */
public record StandIns(
    List<String> operators,
    List<String> liftedBudgets,
    List<String> finalizers,
    SortedMap<String, Long> nodeGroups,
    boolean lazy) {
  public static final StandIns NONE = of(Tree.EMPTY);

  static StandIns of(Tree stored) {
    var groups = new TreeMap<String, Long>();
    stored.tree("nodeGroups").forEach((label, nodes) -> groups.put(label, (Long) nodes));
    return new StandIns(
        stored.texts("operators"),
        stored.texts("liftedBudgets"),
        stored.texts("finalizers"),
        groups,
        stored.flag("lazy"));
  }

  Tree stored() {
    return Tree.of(
        "operators",
        operators,
        "liftedBudgets",
        liftedBudgets,
        "finalizers",
        finalizers,
        "nodeGroups",
        Tree.from(nodeGroups),
        "lazy",
        lazy);
  }

  /**
   * Returns the reference to an object's controller. An operator may also own a pod without that
   * flag.
   */
  public static Tree ownerOf(Tree object) {
    Tree controller = Owners.controller(object);
    return controller.isEmpty()
        ? object.trees(Owners.PATH).stream()
            .filter(owner -> ApiKind.of(owner).isEmpty())
            .findFirst()
            .orElse(controller)
        : controller;
  }

  /** Returns the kind of an owner, with its group unless it is built in. */
  public static String kindOf(Tree reference) {
    return ApiKind.of(reference)
        .map(ApiKind::kind)
        .orElseGet(() -> ApiKind.qualifiedKind(reference));
  }
}
