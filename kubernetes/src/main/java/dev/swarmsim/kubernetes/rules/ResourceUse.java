package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** What an object counts for in a quota. */
public final class ResourceUse {
  private ResourceUse() {}

  /** Returns the amounts by the names that a quota may limit. */
  public static SortedMap<String, Quantity> of(ApiKind kind, Tree object) {
    var use = new TreeMap<String, Quantity>();
    use.put("count/" + kind.resource().qualified(kind.plural()), Quantity.of(1));
    if (kind == ApiKind.POD && Pods.isFinished(object)) {
      return use;
    }
    if (kind.resource().group().isEmpty()) {
      use.put(kind.plural(), Quantity.of(1));
    }
    switch (kind) {
      case POD -> {
        use.putAll(Pods.resources(object, "requests"));
        List.of("requests", "limits")
            .forEach(part ->
                Pods.resources(object, part)
                    .forEach((name, amount) -> use.put(part + "." + name, amount)));
      }
      case SERVICE -> {
        use.put(
            "services.nodeports",
            Quantity.of(
                object.trees("spec.ports").stream().filter(port -> port.has("nodePort")).count()));
        use.put(
            "services.loadbalancers",
            Quantity.of(object.text("spec.type").equals("LoadBalancer") ? 1 : 0));
      }
      case CLAIM -> {
        Quantity storage = Quantity.parse(object.text("spec.resources.requests.storage"));
        String ofClass = object.text("spec.storageClassName") + ".storageclass.storage.k8s.io/";
        use.put("requests.storage", storage);
        use.put(ofClass + "requests.storage", storage);
        use.put(ofClass + kind.plural(), Quantity.of(1));
      }
      default -> {
        // Other kinds are only counted.
      }
    }
    return use;
  }
}
