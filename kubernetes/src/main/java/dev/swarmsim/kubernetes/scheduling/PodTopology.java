package dev.swarmsim.kubernetes.scheduling;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Where the pods are that one pod wants to be near, away from, or spread among. */
final class PodTopology {
  private static final String SPREAD = "node(s) didn't match pod topology spread constraints";

  /**
   * The number of matching pods in each domain, which is a value of a node's label.
   *
   * @param byNode counts that are read in place, because each node is a domain
   */
  private record Counts(
      String key, Map<String, Integer> byDomain, List<Map<NodeLoad, Integer>> byNode) {
    Counts(String key) {
      this(key, new LinkedHashMap<>(), List.of());
    }

    void add(NodeLoad node, int count) {
      if (node.labels.get(key) instanceof String domain) {
        byDomain.merge(domain, count, Integer::sum);
      }
    }

    int at(NodeLoad node) {
      int count = byDomain.isEmpty() ? 0 : byDomain.getOrDefault(node.labels.get(key), 0);
      for (int i = 0; i < byNode.size(); i++) {
        count += byNode.get(i).getOrDefault(node, 0);
      }
      return count;
    }
  }

  /**
   * A rule about a count.
   *
   * @param limit the highest count for a required spread, the skew for a preferred one, or a weight
   */
  private record Rule(Counts counts, long limit) {}

  private final Tree pod;
  private final ClusterLoad cluster;
  private final ObjectCache objects;
  private final List<Rule> requiredSpread = new ArrayList<>();
  private final List<Rule> preferredSpread = new ArrayList<>();
  private final List<Rule> attracted = new ArrayList<>();
  private final List<Counts> repelled = new ArrayList<>();
  private final List<Counts> repelledByOthers = new ArrayList<>();
  private final List<Rule> preferred = new ArrayList<>();

  PodTopology(Tree pod, ClusterLoad cluster, ObjectCache objects) {
    this.pod = pod;
    this.cluster = cluster;
    this.objects = objects;
    pod.trees("spec.topologySpreadConstraints").forEach(this::addSpread);
    if (!pod.has("spec.topologySpreadConstraints")) {
      addDefaultSpread();
    }
    Tree affinity = pod.tree("spec.affinity.podAffinity");
    Tree antiAffinity = pod.tree("spec.affinity.podAntiAffinity");
    for (Tree term : affinity.trees(ClusterLoad.REQUIRED)) {
      Counts counts = counts(term);
      // The first pod of a group that wants to be together may go anywhere.
      attracted.add(
          new Rule(
              counts, counts.byDomain().isEmpty() && selects(term, pod.namespace(), pod) ? 0 : 1));
    }
    antiAffinity.trees(ClusterLoad.REQUIRED).forEach(term -> repelled.add(counts(term)));
    affinity
        .trees(ClusterLoad.PREFERRED)
        .forEach(
            term ->
                preferred.add(
                    new Rule(counts(term.tree("podAffinityTerm")), term.number("weight"))));
    antiAffinity
        .trees(ClusterLoad.PREFERRED)
        .forEach(
            term ->
                preferred.add(
                    new Rule(counts(term.tree("podAffinityTerm")), -term.number("weight"))));
    cluster.forRepelling(
        (group, nodes) ->
            group.repels().stream()
                .filter(term -> selects(term, group.namespace(), pod))
                .forEach(
                    term -> {
                      repelledByOthers.add(new Counts(term.text("topologyKey")));
                      nodes.forEach(node -> repelledByOthers.getLast().add(node, 1));
                    }));
  }

  private boolean selects(Tree term, String ownNamespace, Tree other) {
    return namespaces(term, ownNamespace).test(other.namespace())
        && Selector.at(term, "labelSelector").matches(other.labels());
  }

  private Predicate<String> namespaces(Tree term, String own) {
    if (!term.has("namespaces") && !term.has("namespaceSelector")) {
      return own::equals;
    }
    return name ->
        term.texts("namespaces").contains(name)
            || Selector.at(term, "namespaceSelector")
                .matches(objects.find(ApiKind.NAMESPACE, "", name).orElse(Tree.EMPTY).labels());
  }

  private Selector selector(Tree term) {
    return Selector.at(term, "labelSelector")
        .and(
            Selector.ofLabels(
                pod.labels()
                    .mapValues(
                        (key, value) ->
                            term.texts("matchLabelKeys").contains(key) ? value : null)));
  }

  private Counts counts(Tree term) {
    var counts = new Counts(term.text("topologyKey"));
    cluster.forMatching(namespaces(term, pod.namespace()), selector(term), counts::add);
    return counts;
  }

  private void addSpread(Tree constraint) {
    Tree spec = pod.tree("spec");
    Predicate<NodeLoad> eligible =
        node ->
            (constraint.text("nodeAffinityPolicy").equals("Ignore")
                    || Nodes.isSelected(spec, node.node))
                && (!constraint.text("nodeTaintsPolicy").equals("Honor")
                    || Nodes.tolerates(spec, node.taints));
    var counts = new Counts(constraint.text("topologyKey"));
    cluster.forMatching(
        pod.namespace()::equals,
        selector(constraint),
        (node, count) -> {
          if (eligible.test(node)) {
            counts.add(node, count);
          }
        });
    if (constraint.text("whenUnsatisfiable").equals("DoNotSchedule")) {
      cluster.nodes().stream().filter(eligible).forEach(node -> counts.add(node, 0));
      int least =
          counts.byDomain().size() < constraint.number("minDomains", 1)
              ? 0
              : counts.byDomain().values().stream().min(Comparator.naturalOrder()).orElse(0);
      requiredSpread.add(
          new Rule(
              counts,
              least
                  + constraint.number("maxSkew")
                  - (selector(constraint).matches(pod.labels()) ? 1 : 0)));
    } else {
      preferredSpread.add(new Rule(counts, constraint.number("maxSkew")));
    }
  }

  /** Spreads the pods of a service, a replica set or a stateful set over nodes and zones. */
  private void addDefaultSpread() {
    Tree reference = Owners.controller(pod);
    Selector selector =
        ApiKind.of(reference)
            .filter(kind -> kind.has("scale"))
            .flatMap(kind -> objects.find(kind, pod.namespace(), reference.text("name")))
            .map(owner -> Selector.ofWorkload(owner))
            .orElse(Selector.EVERYTHING);
    for (Tree service : objects.in(ApiKind.SERVICE, pod.namespace())) {
      Tree labels = service.tree("spec.selector");
      selector =
          labels.keys().stream().allMatch(key -> labels.get(key).equals(pod.labels().get(key)))
              ? selector.and(Selector.ofLabels(labels))
              : selector;
    }
    if (!selector.requirements().isEmpty()) {
      List<Map<NodeLoad, Integer>> byNode = cluster.matching(pod.namespace()::equals, selector);
      if (!byNode.isEmpty()) {
        preferredSpread.add(new Rule(new Counts(Nodes.HOSTNAME, Map.of(), byNode), 3));
      }
      var zones = new Counts(Nodes.ZONE);
      if (cluster.hasZones()) {
        byNode.forEach(counts -> counts.forEach(zones::add));
      }
      if (!zones.byDomain().isEmpty()) {
        preferredSpread.add(new Rule(zones, 5));
      }
    }
  }

  /** Returns why the pod may not go to a node; null if it may. */
  NodeFilters.Refusal refusal(NodeLoad node) {
    for (Rule rule : requiredSpread) {
      if (node.labels.get(rule.counts().key()) == null) {
        return new NodeFilters.Refusal(SPREAD + " (missing required label)", false);
      } else if (rule.counts().at(node) > rule.limit()) {
        return new NodeFilters.Refusal(SPREAD, true);
      }
    }
    for (Rule rule : attracted) {
      if (node.labels.get(rule.counts().key()) == null || rule.counts().at(node) < rule.limit()) {
        return new NodeFilters.Refusal("node(s) didn't match pod affinity rules", false);
      }
    }
    if (hasAny(repelled, node)) {
      return new NodeFilters.Refusal("node(s) didn't match pod anti-affinity rules", true);
    }
    return hasAny(repelledByOthers, node)
        ? new NodeFilters.Refusal("node(s) didn't satisfy existing pods anti-affinity rules", true)
        : null;
  }

  private static boolean hasAny(List<Counts> all, NodeLoad node) {
    return !all.isEmpty() && all.stream().anyMatch(counts -> counts.at(node) > 0);
  }

  /**
   * Returns how crowded each node's domains are with the pod's like. A pod weighs more among many
   * domains.
   */
  long[] crowding(List<NodeLoad> nodes) {
    var sums = new double[nodes.size()];
    for (Rule rule : preferredSpread) {
      String key = rule.counts().key();
      double weight =
          StrictMath.log(
              2.0
                  + (double)
                      (key.equals(Nodes.HOSTNAME)
                          ? nodes.size()
                          : nodes.stream().map(node -> node.labels.value(key)).distinct().count()));
      for (int i = 0; i < sums.length; i++) {
        sums[i] += rule.counts().at(nodes.get(i)) * weight + (double) (rule.limit() - 1);
      }
    }
    var rounded = new long[sums.length];
    Arrays.setAll(rounded, i -> Math.round(sums[i]));
    return rounded;
  }

  boolean hasPreferences() {
    return !preferred.isEmpty();
  }

  /**
   * Returns the weights of the preferred affinities that a node meets, less those of the
   * anti-affinities.
   */
  long attraction(NodeLoad node) {
    return preferred.stream().mapToLong(rule -> rule.limit() * rule.counts().at(node)).sum();
  }
}
