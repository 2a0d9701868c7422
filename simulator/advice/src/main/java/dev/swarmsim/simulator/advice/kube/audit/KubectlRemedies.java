package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.kubernetes.control.DiskUse;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.TreeJson;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.audit.Remedy;
import dev.swarmsim.simulator.advice.kube.harm.PodLevels;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the kubectl commands that several rules propose. */
final class KubectlRemedies {
  static final String POD = "spec.template.spec.";

  private KubectlRemedies() {}

  /** Returns the words of a command on a workload. */
  static List<String> on(KubeWorkload workload, String... verb) {
    return on(workload.kind(), workload.namespace(), workload.name(), verb);
  }

  static List<String> on(Tree object, String... verb) {
    return on(object.text("kind"), object.namespace(), object.name(), verb);
  }

  private static List<String> on(String kind, String namespace, String name, String... verb) {
    var words = new ArrayList<>(List.of(verb));
    words.add(
        (kind.equals(ApiKind.BUDGET.kind())
                ? "pdb"
                : kind.equals(ApiKind.AUTOSCALER.kind()) ? "hpa" : kind.toLowerCase(Locale.ROOT))
            + "/"
            + name);
    words.addAll(namespace.isEmpty() ? List.of() : List.of("-n", namespace));
    return words;
  }

  /** Returns a remedy of one command on an object, with further options. */
  static Remedy command(Tree object, String verb, String... options) {
    List<String> words = on(object, verb.split(" ", -1));
    words.addAll(List.of(options));
    return new Remedy(List.of(words), "", "");
  }

  /** Returns a strategic merge patch that sets one field. */
  static Remedy set(Tree object, String path, Object value) {
    return patch(object, Tree.EMPTY.with(path, value), "set " + path + ": " + TreeJson.of(value));
  }

  /**
   * Returns a strategic merge patch.
   *
   * @param change the same in the object's manifest
   */
  static Remedy patch(Tree object, Tree patch, String change) {
    return command(object, "patch", "-p", patch.toString()).inSource(inManifest(object, change));
  }

  /** Says where a change belongs. The controller of an owner would undo it. */
  static String inManifest(Tree object, String change) {
    Tree owner = Owners.controller(object);
    return "of the %s %s, %s".formatted(object.text("kind"), object.name(), change)
        + (owner.isEmpty()
            ? ""
            : "; do so through its %s %s, whose controller may undo the command"
                .formatted(owner.text("kind"), owner.text("name")));
  }

  /** Returns the change of a workload's replicas, which its autoscaler owns if it has one. */
  static Remedy scale(AuditedKube cluster, KubeWorkload workload, int replicas) {
    Tree object = cluster.state().object(workload);
    Remedy scale =
        command(object, "scale", "--replicas", Integer.toString(replicas))
            .inSource(inManifest(object, "set spec.replicas: " + replicas));
    return cluster.state().objects().in(ApiKind.AUTOSCALER, workload.namespace()).stream()
        .filter(one ->
            one.text("spec.scaleTargetRef.kind").equals(workload.kind())
                && one.text("spec.scaleTargetRef.name").equals(workload.name()))
        .findFirst()
        .map(scaler -> {
          boolean down = replicas < object.count("spec.replicas");
          int min = down ? Math.min(replicas, scaler.count("spec.minReplicas")) : replicas;
          int max = down ? replicas : Math.max(replicas, scaler.count("spec.maxReplicas"));
          Remedy bounds =
              patch(
                  scaler,
                  Tree.of("spec", Tree.of("minReplicas", min, "maxReplicas", max)),
                  "set spec.minReplicas: %s and maxReplicas: %s".formatted(min, max));
          return bounds.then(scale).inSource(bounds.source());
        })
        .orElse(scale)
        .changing(cluster.subject(workload));
  }

  /**
   * Returns the ways to spread a workload's pods: as a preference, and then as a rule. Pods that
   * share a disk have none.
   */
  static List<Remedy> spread(AuditedKube cluster, KubeWorkload workload) {
    Tree object = cluster.state().object(workload);
    List<String> keys =
        Stream.concat(
                cluster.zones().stream()
                    .map(zone -> labelKey(zone.unit(), zone.nodes().getFirst())),
                Stream.of(Nodes.HOSTNAME))
            .distinct()
            .toList();
    return !PodLevels.rolls(object) || PodTraits.diskClaim(cluster.state(), workload).isPresent()
        ? List.of()
        : Stream.of("ScheduleAnyway", "DoNotSchedule")
            .map(policy ->
                set(
                    object,
                    POD + "topologySpreadConstraints",
                    keys.stream().map(key -> constraint(workload, object, key, policy)).toList()))
            .toList();
  }

  private static String labelKey(String unit, Tree node) {
    return Stream.of(Nodes.ZONE, "failure-domain.beta.kubernetes.io/zone")
        .filter(key -> unit.equals("zone") && node.labels().get(key) != null)
        .findFirst()
        .orElse(unit);
  }

  /** Old pods must not count during a rollout, and lost nodes not as empty places. */
  private static Tree constraint(KubeWorkload workload, Tree object, String key, String policy) {
    return Tree.of(
        "topologyKey",
        key,
        "maxSkew",
        1,
        "whenUnsatisfiable",
        policy,
        "labelSelector",
        object.at("spec.selector"),
        "matchLabelKeys",
        workload.is(ApiKind.DEPLOYMENT) ? List.of("pod-template-hash") : null,
        "nodeTaintsPolicy",
        policy.equals("DoNotSchedule") ? "Honor" : null);
  }

  /** Returns the command that opens the cordoned nodes, if there are any. */
  static Stream<Remedy> uncordon(AuditedKube cluster) {
    List<String> names =
        cluster.liveNodes().stream()
            .filter(node -> node.flag("spec.unschedulable"))
            .map(Tree::name)
            .toList();
    return names.isEmpty()
        ? Stream.empty()
        : Stream.of(
            new Remedy(
                List.of(Stream.concat(Stream.of("uncordon"), names.stream()).toList()),
                "The maintenance of these nodes must be over.",
                ""));
  }

  /**
   * Returns a patch that lowers a workload's requests for CPU or memory to a share; empty if it has
   * none.
   */
  static Optional<Remedy> requestLess(Tree object, String resource, int percent) {
    var containers = new ArrayList<Tree>();
    var changes = new ArrayList<String>();
    for (Tree container : object.trees(POD + "containers")) {
      String path = "resources.requests." + resource;
      // A request defaults to its limit.
      String now = container.text(path, container.text("resources.limits." + resource));
      if (!now.isEmpty()) {
        String less =
            resource.equals("cpu")
                ? Quantity.ofMillis(Math.max(1, Quantity.parse(now).millis() * percent / 100))
                    .toString()
                : Math.max(1, (Quantity.parse(now).units() >> 20) * percent / 100) + "Mi";
        containers.add(Tree.of("name", container.text("name")).with(path, less));
        changes.add("%s: %s in the container %s".formatted(path, less, container.text("name")));
      }
    }
    return containers.isEmpty() || !PodLevels.rolls(object)
        ? Optional.empty()
        : Optional.of(
            patch(
                    object,
                    Tree.EMPTY.with(POD + "containers", containers),
                    "set " + String.join(" and ", changes))
                .provided("Compare with kubectl top first: the pods must really need no more."));
  }

  /** Returns the ways to let a pod run outside some nodes: by a label, or without its selectors. */
  static Stream<Remedy> morePlaces(
      AuditedKube cluster, Tree object, Tree pod, List<Tree> confined) {
    Tree selector = pod.tree("spec.nodeSelector");
    var remedies = new ArrayList<Remedy>();
    Set<String> zones = confined.stream().map(Nodes::zone).collect(Collectors.toSet());
    if (!selector.isEmpty() && !pod.has("spec." + Nodes.REQUIRED_AFFINITY)) {
      cluster.open(pod).stream()
          .filter(node -> !Nodes.isSelected(pod.tree("spec"), node))
          .filter(node ->
              selector.keys().stream()
                  .allMatch(key ->
                      selector.get(key).equals(node.labels().get(key))
                          || (node.labels().get(key) == null
                              && !key.matches(".*(kubernetes|k8s)\\.io/.*"))))
          .min(Comparator.comparing(node -> zones.contains(Nodes.zone(node))))
          .ifPresent(node ->
              remedies.add(
                  command(
                          node,
                          "label",
                          selector.keys().stream()
                              .filter(key -> node.labels().get(key) == null)
                              .map(key -> key + "=" + selector.value(key))
                              .toArray(String[]::new))
                      .provided(node.name() + " must have what the label stands for.")));
    }
    Tree patch = Tree.EMPTY;
    var removed = new ArrayList<String>();
    for (String key : object.tree(POD + "nodeSelector").keys()) {
      if (cluster.open(pod).stream()
              .anyMatch(node -> !selector.value(key).equals(node.labels().get(key)))
          && !key.matches("(beta\\.)?kubernetes\\.io/(os|arch)")) {
        patch =
            patch.with(
                POD + "nodeSelector", patch.tree(POD + "nodeSelector").put(key, Tree.Null.NULL));
        removed.add(key + " from " + POD + "nodeSelector");
      }
    }
    if (object.has(POD + Nodes.REQUIRED_AFFINITY)) {
      patch = patch.with(POD + Nodes.REQUIRED_AFFINITY, Tree.Null.NULL);
      removed.add(POD + Nodes.REQUIRED_AFFINITY);
    }
    if (!removed.isEmpty() && PodLevels.rolls(object)) {
      remedies.add(
          patch(object, patch, "remove " + String.join(" and ", removed))
              .provided("The program must be able to run on any node."));
    }
    return remedies.stream();
  }

  /** Returns the undo of a rollout. A stateful set does not replace its broken pod by itself. */
  static Stream<Remedy> undo(KubeState state, KubeWorkload workload) {
    Tree object = state.object(workload);
    ApiKind history =
        workload.is(ApiKind.DEPLOYMENT) ? ApiKind.REPLICA_SET : ApiKind.CONTROLLER_REVISION;
    if (!PodLevels.rolls(object) || state.objects().ownedBy(history, object.uid()).size() < 2) {
      return Stream.empty();
    }
    Remedy undo = command(object, "rollout undo");
    for (Tree pod : state.pods(workload)) {
      if (workload.is(ApiKind.STATEFUL_SET)
          && !state.serves(pod)
          && state.isUp(Pods.node(pod)) == !Pods.node(pod).isEmpty()) {
        undo = undo.then(command(pod, "delete"));
      }
    }
    return Stream.of(undo.inSource(inManifest(object, "undo the last change")));
  }

  /** Returns a rollout that removes an old pod before it adds a new one. */
  static Remedy stopFirst(Tree object) {
    boolean daemon = object.has("spec.updateStrategy");
    return set(
            object,
            (daemon ? "spec.updateStrategy" : "spec.strategy") + ".rollingUpdate",
            Tree.of("maxSurge", 0, "maxUnavailable", 1))
        .provided(
            object.count("spec.replicas") == 1 ? "Each update then interrupts the program." : "");
  }

  /** Returns the deletion of pods on lost nodes, which no kubelet will confirm. */
  static Remedy forceDelete(KubeState state, List<Tree> pods) {
    if (pods.stream().anyMatch(pod -> !DiskUse.ofPod(state.objects(), pod).isEmpty())) {
      // The taint deletes them too, and frees their disks six minutes sooner.
      return new Remedy(
          pods.stream()
              .map(Pods::node)
              .distinct()
              .map(node ->
                  List.of(
                      "taint",
                      "node",
                      node,
                      Nodes.OUT_OF_SERVICE + "=nodeshutdown:NoExecute",
                      "--overwrite"))
              .toList(),
          "The node must really be off, or its disks are damaged.",
          "");
    }
    return new Remedy(
        pods.stream()
            .map(pod -> command(pod, "delete", "--force", "--grace-period=0").commands().getFirst())
            .toList(),
        "The node must really be off, or the pod runs twice.",
        "");
  }
}
