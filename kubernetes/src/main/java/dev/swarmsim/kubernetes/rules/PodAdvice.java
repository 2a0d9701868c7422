package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.object.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Kubernetes' warnings about a valid pod or template that will probably not do what was meant. */
final class PodAdvice {
  private static final Tree NODE_LABELS =
      Tree.of(
          "beta.kubernetes.io/arch", replaced(14, "kubernetes.io/arch"),
          "beta.kubernetes.io/os", replaced(14, "kubernetes.io/os"),
          "beta.kubernetes.io/instance-type", replaced(17, "node.kubernetes.io/instance-type"),
          "failure-domain.beta.kubernetes.io/region", replaced(17, "topology.kubernetes.io/region"),
          "failure-domain.beta.kubernetes.io/zone", replaced(17, "topology.kubernetes.io/zone"),
          "node-role.kubernetes.io/master",
              "use \"node-role.kubernetes.io/control-plane\" instead");
  private static final Tree VOLUMES =
      Tree.of(
          "photonPersistentDisk",
          removed(11, 16),
          "scaleIO",
          removed(16, 22),
          "flocker",
          removed(22, 25),
          "storageos",
          removed(22, 25),
          "quobyte",
          removed(22, 25),
          "glusterfs",
          removed(25, 26),
          "cephfs",
          removed(28, 31),
          "rbd",
          removed(28, 31),
          "gitRepo",
          "deprecated in v1.11, and disabled by default in v1.33+");
  private static final String NO_SELECTOR = "a null labelSelector results in matching no pod";

  private final List<String> warnings = new ArrayList<>();

  private PodAdvice() {}

  private static String replaced(int since, String successor) {
    return "deprecated since v1.%d; use \"%s\" instead".formatted(since, successor);
  }

  private static String removed(int deprecated, int gone) {
    return "deprecated in v1.%d, non-functional in v1.%d+".formatted(deprecated, gone);
  }

  /** Returns the warnings about the spec of a pod. */
  static List<String> of(Part spec) {
    var advice = new PodAdvice();
    advice.placement(spec);
    spec.each("volumes", advice::volume);
    advice.repeated(spec, "hostAliases", "ip");
    advice.repeated(spec, "imagePullSecrets", "name");
    spec.each(
        "imagePullSecrets",
        secret -> advice.add(!secret.has("name"), secret.at("name"), "invalid empty name \"\""));
    List<Part> containers =
        Stream.of("initContainers", "containers")
            .flatMap(list -> spec.at(list).items().stream())
            .toList();
    containers.forEach(advice::container);
    advice.ports(
        containers.stream().flatMap(container -> container.at("ports").items().stream()).toList());
    Part grace = spec.at("terminationGracePeriodSeconds");
    advice.add(
        grace.number() < 0,
        grace,
        "must be >= 0; negative values are invalid and will be treated as 1");
    return advice.warnings;
  }

  /** Returns the warnings about the spec of a persistent volume. */
  static List<String> ofVolume(Part spec) {
    var advice = new PodAdvice();
    Part policy = spec.at("persistentVolumeReclaimPolicy");
    advice.add(
        policy.is("Recycle"),
        policy,
        "The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use"
            + " dynamic provisioning.");
    spec.each("nodeAffinity.required.nodeSelectorTerms", advice::nodeTerm);
    advice.volume(spec);
    return advice.warnings;
  }

  private void add(boolean holds, Part part, String text) {
    if (holds) {
      warnings.add(part.path() + ": " + text);
    }
  }

  private void placement(Part spec) {
    spec.entries(
        "nodeSelector",
        (key, entry) -> add(NODE_LABELS.get(key) != null, entry, NODE_LABELS.value(key)));
    spec.each(
        "affinity.nodeAffinity." + PodPlacementRules.REQUIRED + ".nodeSelectorTerms",
        this::nodeTerm);
    spec.each(
        "affinity.nodeAffinity." + PodPlacementRules.PREFERRED,
        term -> nodeTerm(term.at("preference")));
    Consumer<Part> selects =
        term -> add(!term.has("labelSelector"), term.at("labelSelector"), NO_SELECTOR);
    spec.each(
        "topologySpreadConstraints",
        constraint -> {
          nodeLabel(constraint.at("topologyKey"));
          selects.accept(constraint);
        });
    for (String way : PodPlacementRules.AMONG_PODS) {
      spec.each("affinity." + way + "." + PodPlacementRules.REQUIRED, selects);
      spec.each(
          "affinity." + way + "." + PodPlacementRules.PREFERRED,
          term -> selects.accept(term.at("podAffinityTerm")));
    }
  }

  private void nodeTerm(Part term) {
    term.each(
        "matchExpressions",
        expression -> {
          nodeLabel(expression.at("key"));
          expression.each(
              "values",
              value ->
                  NameRules.labelValue(value.text())
                      .forEach(
                          problem -> add(true, value, value.text() + " is invalid, " + problem)));
        });
  }

  private void nodeLabel(Part key) {
    add(
        NODE_LABELS.get(key.text()) != null,
        key,
        key.text() + " is " + NODE_LABELS.value(key.text()));
  }

  private void volume(Part volume) {
    VOLUMES.forEach((source, text) ->
        add(
            volume.has(source),
            volume.at(source.replace("storageos", "storageOS")),
            text.toString()));
    volume.ifSet(
        "ephemeral.volumeClaimTemplate.spec",
        claim -> warnings.addAll(StorageRules.claimAdvice(claim)));
    Tree tree = volume.tree();
    overlaps(
        volume, "ConfigMap \"" + tree.text("configMap.name") + "\"", files(tree, "configMap", ""));
    overlaps(
        volume, "Secret \"" + tree.text("secret.secretName") + "\"", files(tree, "secret", ""));
    overlaps(volume, "DownwardAPI", files(tree, "downwardAPI", ""));
    var projected = new ArrayList<File>();
    for (Tree source : tree.trees("projected.sources")) {
      if (source.isEmpty()) {
        warnings.add(
            "volume \"%s\" (Projected) has no sources provided".formatted(volume.text("name")));
      }
      projected.addAll(
          files(source, "configMap", " (ConfigMap \"" + source.text("configMap.name") + "\")"));
      projected.addAll(files(source, "secret", " (Secret \"" + source.text("secret.name") + "\")"));
      projected.addAll(files(source, "downwardAPI", " (DownwardAPI)"));
      if (source.has("serviceAccountToken")) {
        projected.add(new File(source.text("serviceAccountToken.path"), " (ServiceAccountToken)"));
      }
    }
    overlaps(volume, "Projected", projected);
  }

  private record File(String path, String source) {
    boolean isIn(File other) {
      return (path + "/").startsWith(other.path + "/");
    }
  }

  private static List<File> files(Tree holder, String source, String shown) {
    return holder.trees(source + ".items").stream()
        .map(item -> new File(item.text("path").replaceFirst("/+$", ""), shown))
        .toList();
  }

  /** Passes each item with each earlier one, until there are more warnings than a response has. */
  private <T> void pairs(List<T> items, BiConsumer<T, T> check) {
    for (int i = 0; i < Math.min(items.size(), 1000) && warnings.size() < 100; i++) {
      T later = items.get(i);
      items.subList(0, i).forEach(earlier -> check.accept(later, earlier));
    }
  }

  private void overlaps(Part volume, String source, List<File> files) {
    pairs(
        files,
        (file, other) -> {
          if (file.isIn(other) || other.isIn(file)) {
            warnings.add(
                "volume \"%s\" (%s): overlapping paths: \"%s\"%s with \"%s\"%s"
                    .formatted(
                        volume.text("name"),
                        source,
                        file.path(),
                        file.source(),
                        other.path(),
                        other.source()));
          }
        });
  }

  private void repeated(Part spec, String list, String field) {
    var seen = new TreeSet<String>();
    spec.each(
        list,
        item ->
            add(
                !seen.add(item.text(field)),
                item.at(field),
                "duplicate %s \"%s\"".formatted(field, item.text(field))));
  }

  private void container(Part container) {
    for (String name : List.of("memory", "ephemeral-storage")) {
      warnings.addAll(ResourceRules.fractionAdvice(container.at("resources.limits").key(name)));
      warnings.addAll(ResourceRules.fractionAdvice(container.at("resources.requests").key(name)));
    }
    var seen = new TreeSet<String>();
    container.each(
        "env",
        variable -> {
          String name = variable.text("name");
          String reference = "$(" + name + ")";
          boolean extendsIt =
              variable.text("value").contains(reference)
                  && !variable.text("value").equals(reference);
          add(
              !seen.add(name) && !extendsIt,
              variable,
              "hides previous definition of \""
                  + name
                  + "\", which may be dropped when using apply");
        });
  }

  private void ports(List<Part> ports) {
    var named = new TreeMap<String, Part>();
    for (Part port : ports) {
      add(
          port.has("hostIP") && !port.has("hostPort"),
          port,
          "hostIP set without hostPort: {Name:%s HostPort:0 ContainerPort:%d Protocol:%s HostIP:%s}"
              .formatted(
                  port.text("name"),
                  port.number("containerPort"),
                  port.text("protocol"),
                  port.text("hostIP")));
      Part first = port.has("name") ? named.putIfAbsent(port.text("name"), port) : null;
      if (first != null) {
        add(
            true,
            port,
            "duplicate port name \"%s\" with %s, services and probes that select ports by name will use %2$s"
                .formatted(port.text("name"), first.path()));
      }
    }
    pairs(
        ports,
        (port, other) -> {
          if (!port.changes("containerPort", other.tree())
              && !port.changes("protocol", other.tree())) {
            boolean sameHostPort = !port.changes("hostPort", other.tree());
            String problem =
                sameHostPort && !port.changes("hostIP", other.tree())
                    ? "duplicate"
                    : !port.has("hostPort") || !other.has("hostPort")
                        ? "overlapping"
                        : sameHostPort && port.has("hostIP") != other.has("hostIP")
                            ? "dangerously ambiguous"
                            : "";
            add(!problem.isEmpty(), port, problem + " port definition with " + other.path());
          }
        });
  }
}
