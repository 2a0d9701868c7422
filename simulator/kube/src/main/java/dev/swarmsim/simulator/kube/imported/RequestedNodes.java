package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.RuleTable;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The nodes of the default cluster, with the labels, the resources and the number that some
 * manifests ask for.
 */
final class RequestedNodes {
  private static final int NODES = 6;
  private static final int MAX_NODES = 60;
  private static final int ZONES = 3;
  private static final Tree SIZE =
      Tree.of("cpu", "16", "memory", "64Gi", "ephemeral-storage", "100Gi", "pods", "110");

  /** No real node is larger, so more is a mistake in a unit. */
  private static final Tree MAX_SIZE = Tree.of("cpu", "1024", "memory", "32Ti");

  private static final Tree USUAL_LABELS =
      Tree.of(
          "topology.kubernetes.io/region",
          "default",
          "kubernetes.io/os",
          "linux",
          "kubernetes.io/arch",
          "amd64",
          "beta.kubernetes.io/os",
          "linux",
          "beta.kubernetes.io/arch",
          "amd64");
  private static final List<String> ZONE_KEYS =
      List.of(Nodes.ZONE, "failure-domain.beta.kubernetes.io/zone");

  /** The labels of each pool beyond the usual ones, and the specs of the pods that rely on them. */
  private final List<Tree> poolLabels = new ArrayList<>(List.of(Tree.EMPTY));

  private final List<List<Tree>> poolSpecs = new ArrayList<>(List.of(new ArrayList<>()));

  /** The labels of the nodes that are asked for by name. */
  private final SortedMap<String, Tree> hosts = new TreeMap<>();

  private final Set<String> zones = new TreeSet<>();
  private final Set<String> topologyKeys = new TreeSet<>(List.of(Nodes.ZONE));
  private Tree size = SIZE;
  private int perPool = NODES;

  RequestedNodes(ManifestSet manifests) {
    var specs = new ArrayList<Tree>();
    var needed = new TreeMap<String, Quantity>();
    for (Tree object : manifests.applied()) {
      Tree template = ApiKind.of(object).map(kind -> kind.podTemplate(object)).orElse(Tree.EMPTY);
      if (template.has("spec.containers")) {
        specs.add(template.tree("spec"));
        count(
            RuleTable.of(ApiKind.POD).defaults(template),
            object.number("spec.replicas", 1),
            needed);
      } else if (object.has("spec.nodeAffinity.required")) {
        specs.add(
            Tree.EMPTY.with(Nodes.REQUIRED_AFFINITY, object.at("spec.nodeAffinity.required")));
      }
    }
    needed.forEach((name, amount) -> {
      if (amount.compareTo(Quantity.parse(SIZE.text(name, "0"))) > 0) {
        size =
            size.put(
                name,
                Collections.min(
                        List.of(
                            amount,
                            MAX_SIZE.get(name) == null
                                ? amount
                                : Quantity.parse(MAX_SIZE.value(name))))
                    .toString());
      }
    });
    specs.forEach(this::addTopology);
    Stream.of("a", "b", "c").filter(_ -> zones.size() < ZONES).forEachOrdered(zones::add);
    perPool = Math.max(perPool, zones.size());
    specs.forEach(this::addLabels);
  }

  /** Each node gets room for its share of the pods after a zone is lost. */
  private void count(Tree pod, long replicas, Map<String, Quantity> needed) {
    long share = Math.min(Math.ceilDiv(replicas, NODES - NODES / ZONES), 110);
    Pods.resources(pod, "requests")
        .forEach((name, amount) ->
            LongStream.range(0, share).forEach(_ -> needed.merge(name, amount, Quantity::plus)));
    boolean apart =
        !apartTerms(pod.tree("spec")).isEmpty()
            || Pods.allContainers(pod).stream()
                .flatMap(one -> one.trees("ports").stream())
                .anyMatch(port -> port.has("hostPort"));
    perPool = Math.clamp(apart ? replicas + 1 : 0, perPool, MAX_NODES);
  }

  private static List<Tree> apartTerms(Tree spec) {
    return spec.trees("affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution");
  }

  private void addTopology(Tree spec) {
    Stream.of(
            apartTerms(spec),
            spec.trees("affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution"),
            spec.trees("topologySpreadConstraints"))
        .flatMap(List::stream)
        .map(term -> term.text("topologyKey"))
        .filter(key -> !key.isEmpty() && !key.equals(Nodes.HOSTNAME))
        .forEach(topologyKeys::add);
    for (String key : ZONE_KEYS) {
      values(spec, key)
          .forEach(zone -> {
            zones.add(zone);
            topologyKeys.add(key);
          });
    }
  }

  /** Returns what a pod's selector and some terms of its affinity require. */
  private static List<Tree> requirements(Tree spec, int terms) {
    var all = new ArrayList<Tree>();
    spec.trees(Nodes.REQUIRED_AFFINITY + ".nodeSelectorTerms").stream()
        .limit(terms)
        .forEach(term -> {
          all.addAll(term.trees("matchExpressions"));
          term.trees("matchFields").forEach(field -> all.add(field.put("key", Nodes.HOSTNAME)));
        });
    spec.tree("nodeSelector")
        .putAll(Tree.of(Nodes.HOSTNAME, spec.get("nodeName")))
        .forEach((key, value) ->
            all.add(Tree.of("key", key, "operator", "In", "values", List.of(value))));
    return all;
  }

  private static List<String> values(Tree spec, String key) {
    return requirements(spec, Integer.MAX_VALUE).stream()
        .filter(one -> one.text("key").equals(key) && one.text("operator").equals("In"))
        .flatMap(one -> one.texts("values").stream())
        .filter(value -> !value.isEmpty())
        .toList();
  }

  private void addLabels(Tree spec) {
    Tree labels = labels(spec);
    List<String> named = values(spec, Nodes.HOSTNAME);
    named.forEach(host ->
        hosts.merge(
            host,
            labels.put(Nodes.ZONE, values(spec, Nodes.ZONE).stream().findFirst().orElse(null)),
            Tree::putAll));
    if (!named.isEmpty() || !suits(labels, spec)) {
      return;
    }
    for (int pool = 0; pool < poolLabels.size(); pool++) {
      Tree joined =
          suits(poolLabels.get(pool), spec)
              ? poolLabels.get(pool)
              : poolLabels.get(pool).putAll(labels);
      if (suits(joined, spec)
          && poolSpecs.get(pool).stream().allMatch(other -> suits(joined, other))) {
        poolLabels.set(pool, joined);
        poolSpecs.get(pool).add(spec);
        return;
      }
    }
    poolLabels.add(labels);
    poolSpecs.add(new ArrayList<>(List.of(spec)));
  }

  private static Tree labels(Tree spec) {
    Tree labels = Tree.EMPTY;
    for (Tree one : requirements(spec, 1)) {
      String key = one.text("key");
      List<String> values = one.texts("values");
      String first = values.isEmpty() ? "" : values.getFirst();
      long number = first.matches("\\d{1,18}") ? Long.parseLong(first) : 0;
      if (!ZONE_KEYS.contains(key)
          && !key.equals(Nodes.HOSTNAME)
          && !(USUAL_LABELS.get(key) instanceof String usual && values.contains(usual))) {
        labels =
            switch (one.text("operator")) {
              case "In" -> labels.put(key, first);
              case "Exists" ->
                  Tree.of(key, USUAL_LABELS.get(key) == null ? "true" : null).putAll(labels);
              case "Gt" -> labels.put(key, Long.toString(number + 1));
              case "Lt" -> labels.put(key, Long.toString(number - 1));
              default -> labels;
            };
      }
    }
    return labels;
  }

  private boolean suits(Tree labels, Tree spec) {
    return IntStream.range(0, zones.size())
        .anyMatch(index -> Nodes.isSelected(spec, node("w", index, labels)));
  }

  private Tree node(String name, int index, Tree own) {
    Tree labels = USUAL_LABELS.put(Nodes.HOSTNAME, name);
    for (String key : topologyKeys) {
      labels = labels.put(key, List.copyOf(zones).get(index % zones.size()));
    }
    return ApiKind.NODE
        .named("", name)
        .with("metadata.labels", labels.putAll(own))
        .put(
            "status",
            Tree.of(
                "capacity",
                size,
                "allocatable",
                size,
                "conditions",
                List.of(Conditions.of("Ready", true, "KubeletReady", ""))));
  }

  List<Tree> all() {
    var nodes = new TreeMap<String, Tree>();
    for (int index = 0; index < perPool * poolLabels.size(); index++) {
      nodes.put("w" + (index + 1), node("w" + (index + 1), index, poolLabels.get(index / perPool)));
    }
    hosts.forEach((name, labels) -> nodes.put(name, node(name, nodes.size(), labels)));
    return List.copyOf(nodes.values());
  }

  /** Describes them, as the end of a sentence and perhaps another one. */
  String description() {
    var asked = new LinkedHashSet<String>();
    Stream.concat(poolLabels.stream(), hosts.values().stream())
        .forEach(labels -> labels.forEach((key, value) -> asked.add(key + "=" + value)));
    topologyKeys.stream().filter(key -> !key.equals(Nodes.ZONE)).forEach(asked::add);
    zones.stream().filter(zone -> zone.length() > 1).forEach(zone -> asked.add("the zone " + zone));
    hosts.keySet().forEach(host -> asked.add("the name " + host));
    size.keys().stream()
        .filter(name -> !size.get(name).equals(SIZE.get(name)))
        .forEach(name -> asked.add(size.get(name) + " " + name));
    return "%s nodes of %s CPUs and %s in %s zones, with disks that are tied to a zone."
            .formatted(all().size(), size.get("cpu"), size.get("memory"), zones.size())
        + (asked.isEmpty()
            ? ""
            : " Its nodes have what the manifests ask for: " + String.join(", ", asked) + ".");
  }
}
