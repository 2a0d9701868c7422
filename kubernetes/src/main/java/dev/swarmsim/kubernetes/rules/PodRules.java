package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.TreeJson;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Validates a pod: a new one, what an update may change, and its status. */
final class PodRules {
  private static final List<String> CONTAINERS = List.of("containers", "initContainers");
  private static final String NODE_AFFINITY = "affinity.nodeAffinity";

  private PodRules() {}

  static void check(Part pod, Tree old) {
    Part spec = pod.at("spec");
    PodSpecRules.checkAnnotations(pod.at("metadata.annotations"));
    PodSpecRules.check(spec, pod.tree().name());
    CONTAINERS.forEach(list ->
        spec.each(
            list,
            container ->
                container
                    .at("image")
                    .invalidIf(
                        !container.at("image").is(container.text("image").strip()),
                        "must not have leading or trailing whitespace")));
    if (old.isEmpty()) {
      spec.at("ephemeralContainers").absentIf(true, "cannot be set on create");
      spec.at("nodeName")
          .absentIf(
              spec.has("schedulingGates"),
              "cannot be set until all schedulingGates have been cleared");
    } else {
      checkUpdate(spec, old.tree("spec"));
    }
  }

  private static void checkUpdate(Part spec, Tree old) {
    for (String list : CONTAINERS) {
      if (spec.tree().trees(list).size() != old.trees(list).size()) {
        spec.at(list).forbiddenIf(true, "pod updates may not add or remove containers");
        return;
      }
    }
    Part deadline = spec.at("activeDeadlineSeconds");
    if (deadline.number() < 0 || deadline.number() > Integer.MAX_VALUE) {
      deadline.between(0, Integer.MAX_VALUE);
      return;
    } else if (deadline.number() > old.number("activeDeadlineSeconds", Long.MAX_VALUE)) {
      deadline.invalid("must be less than or equal to previous value");
      return;
    }
    deadline.invalidIf(
        !deadline.isSet() && old.has("activeDeadlineSeconds"),
        "must not update from a positive integer to nil value");
    spec.at("tolerations")
        .forbiddenIf(
            !tolerated(spec.tree()).containsAll(tolerated(old)),
            "existing toleration can not be modified except its tolerationSeconds");
    spec.each(
        "schedulingGates",
        gate ->
            gate.at("name")
                .forbiddenIf(
                    !old.trees("schedulingGates").contains(gate.tree()),
                    "only deletion is allowed, but found new scheduling gate '"
                        + gate.text("name")
                        + "'"));
    boolean gated = old.has("schedulingGates");
    if (gated) {
      checkNarrowed(spec, old);
    }
    Tree before = fixedPart(old, gated);
    Tree after = fixedPart(spec.tree(), gated);
    spec.forbiddenIf(
        !before.equals(after),
        "pod updates may not change fields other than"
            + " `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations`"
            + " (only additions to existing tolerations),`spec.terminationGracePeriodSeconds`"
            + " (allow it to be set to 1 if it was previously negative)\n"
            + difference(before, after));
  }

  private static List<Tree> tolerated(Tree spec) {
    return spec.trees("tolerations").stream().map(one -> one.without("tolerationSeconds")).toList();
  }

  /** While a gate holds a pod back, its choice of nodes may be narrowed. */
  private static void checkNarrowed(Part spec, Tree old) {
    Part selector = spec.at("nodeSelector");
    selector.invalidIf(
        !selector.tree().putAll(old.tree("nodeSelector")).equals(selector.tree()),
        "only additions to spec.nodeSelector are allowed (no mutations or deletions)");
    String path = NODE_AFFINITY + "." + PodPlacementRules.REQUIRED + ".nodeSelectorTerms";
    List<Tree> before = old.trees(path);
    List<Part> terms = spec.at(path).items();
    if (!before.isEmpty() && before.size() != terms.size()) {
      spec.at(path)
          .asStruct("NodeSelectorTerm")
          .invalid("no additions/deletions to non-empty NodeSelectorTerms list are allowed");
      return;
    }
    for (int i = 0; i < before.size(); i++) {
      Tree was = before.get(i);
      Tree term = terms.get(i).tree();
      boolean grown =
          was.isEmpty()
              ? term.isEmpty()
              : was.keys().stream()
                  .allMatch(
                      list -> Collections.indexOfSubList(term.trees(list), was.trees(list)) == 0);
      terms
          .get(i)
          .asStruct("NodeSelectorTerm")
          .invalidIf(!grown, "only additions are allowed (no mutations or deletions)");
    }
  }

  private static Tree fixedPart(Tree spec, boolean gated) {
    Tree fixed =
        spec.edit("containers", one -> one.without("image"))
            .edit("initContainers", one -> one.without("image"))
            .without("activeDeadlineSeconds")
            .without("tolerations")
            .without("schedulingGates");
    Tree affinity = fixed.tree("affinity").without("nodeAffinity");
    return gated
        ? fixed.without("nodeSelector").put("affinity", affinity.isEmpty() ? null : affinity)
        : fixed;
  }

  /** Returns two lines for each field in which two versions differ. */
  static String difference(Tree before, Tree after) {
    return before.putAll(after).keys().stream()
        .filter(key -> !Objects.equals(before.get(key), after.get(key)))
        .map(key ->
            "- \"%s\": %s\n+ \"%1$s\": %s\n"
                .formatted(key, TreeJson.of(before.get(key)), TreeJson.of(after.get(key))))
        .collect(Collectors.joining());
  }

  static void checkStatus(Part status, Tree old) {
    status.each(
        "conditions",
        condition -> {
          checkGeneration(condition);
          condition.at("Type").showing(condition.text("type")).matches(NameRules::qualified);
        });
    status.optional("nominatedNodeName", NameRules::subdomain);
    checkGeneration(status);
    status.immutable(old.tree("status"), "qosClass");
    checkNoRestart(status, old, "containerStatuses", "containers");
    checkNoRestart(status, old, "initContainerStatuses", "initContainers");
    checkAddresses(status.at("podIPs"), "PodIP");
    status.at("hostIPs").items().stream()
        .limit(1)
        .forEach(first ->
            first
                .at("ip")
                .asText()
                .invalidIf(
                    !first.text("ip").equals(status.text("hostIP")), "must be equal to `hostIP`"));
    checkAddresses(status.at("hostIPs"), "HostIP");
  }

  private static void checkGeneration(Part holder) {
    holder
        .at("observedGeneration")
        .invalidIf(holder.number("observedGeneration") < 0, "must be a non-negative integer");
  }

  private static void checkNoRestart(Part status, Tree old, String statuses, String containers) {
    String policy = old.text("spec.restartPolicy");
    for (Part was : status.at(statuses).showing(old.tree("status").get(statuses)).items()) {
      Predicate<Tree> same = one -> one.text("name").equals(was.text("name"));
      boolean restarts =
          policy.equals("Always")
              || (policy.equals("OnFailure") && was.number("state.terminated.exitCode") != 0)
              || old.tree("spec").trees(containers).stream().anyMatch(same.and(Pods::isSidecar));
      was.at("state")
          .forbiddenIf(
              !restarts
                  && was.has("state.terminated")
                  && status.tree().trees(statuses).stream()
                      .anyMatch(same.and(one -> !one.has("state.terminated"))),
              "may not be transitioned to non-terminated state");
    }
  }

  private static void checkAddresses(Part addresses, String type) {
    addresses.items().forEach(item -> AddressRules.checkAddress(item.showing(item.text("ip"))));
    addresses
        .asStruct(type)
        .invalidIf(
            !AddressRules.hasOnePerFamily(
                addresses.items().stream().map(item -> item.text("ip")).toList()),
            "may specify no more than one IP for each IP family");
  }
}
