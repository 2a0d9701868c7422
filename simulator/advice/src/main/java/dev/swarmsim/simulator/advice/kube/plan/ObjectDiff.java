package dev.swarmsim.simulator.advice.kube.plan;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.plan.ObjectChange;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.kube.imported.PrivateValues;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lists the settings in which two versions of an object differ. */
final class ObjectDiff {
  /** Its placeholders are only compared with each other, and never shown. */
  private static final HiddenValues MASK = new HiddenValues("comparison");

  private static final Pattern PLACEHOLDER = Pattern.compile("hidden:[0-9a-f]{8}");

  /** What Kubernetes or kubectl writes by itself. */
  private static final Pattern DERIVED =
      Pattern.compile(
          "status|apiVersion|kind|metadata\\.(?!labels|annotations).*|metadata\\.annotations\\.(kubectl\\.kubernetes\\.io/last-applied-configuration"
              + "|deployment\\.kubernetes\\.io/revision|deprecated\\.daemonset\\.template\\.generation)");

  private ObjectDiff() {}

  /**
   * Returns the differences. A private value is shown only on request, and if the object has it.
   */
  static List<ObjectChange.Setting> between(
      ApiKind kind, Tree before, Tree after, boolean withValues) {
    var oldOrders = new TreeMap<String, List<String>>();
    var newOrders = new TreeMap<String, List<String>>();
    SortedMap<String, String> old = fields(kind, before, withValues, oldOrders);
    SortedMap<String, String> now = fields(kind, after, withValues, newOrders);
    oldOrders.forEach((path, names) -> {
      List<String> others = newOrders.getOrDefault(path, List.of());
      old.put(path + " (order)", moved(names, others));
      now.put(path + " (order)", moved(others, names));
    });
    return Stream.concat(old.keySet().stream(), now.keySet().stream())
        .distinct()
        .sorted(NaturalOrder.INSTANCE)
        .filter(path -> !Objects.equals(old.get(path), now.get(path)))
        .map(path ->
            new ObjectChange.Setting(
                path.replace("spec.template.spec.", "").replaceFirst("^(spec|metadata)\\.", ""),
                shown(old.get(path)),
                shown(now.get(path))))
        .toList();
  }

  /**
   * Returns the names that have another place among those that both lists have. Init containers
   * start in their order, a variable can refer only to earlier ones, and any new order in a
   * template replaces its pods.
   */
  private static String moved(List<String> names, List<String> others) {
    List<String> own = names.stream().filter(Set.copyOf(others)::contains).toList();
    List<String> theirs = others.stream().filter(Set.copyOf(names)::contains).toList();
    return IntStream.range(0, own.size())
        .filter(i -> !own.get(i).equals(theirs.get(i)))
        .mapToObj(own::get)
        .collect(Collectors.joining(", "));
  }

  /** Returns whether a setting differs only in a value that is not shown. */
  static boolean isHidden(ObjectChange.Setting setting) {
    return setting.before().equals(setting.after());
  }

  /** Returns what to say of a new object: the images of its pods. */
  static List<ObjectChange.Setting> summary(Tree added) {
    return images(added).stream()
        .map(image -> new ObjectChange.Setting("image", Optional.empty(), Optional.of(image)))
        .toList();
  }

  /** Returns the images of a pod, or of a workload's template. */
  static List<String> images(Tree object) {
    return Stream.of(
            object, object.tree("spec.template"), object.tree("spec.jobTemplate.spec.template"))
        .flatMap(pod -> Pods.allContainers(pod).stream())
        .map(container -> container.text("image"))
        .distinct()
        .toList();
  }

  private static Optional<String> shown(String value) {
    return Optional.ofNullable(value)
        .map(text -> PLACEHOLDER.matcher(text).replaceAll(Advice.HIDDEN));
  }

  /**
   * Returns the values by their paths.
   *
   * @param orders receives the names in each list of named items
   */
  private static SortedMap<String, String> fields(
      ApiKind kind, Tree object, boolean withValues, Map<String, List<String>> orders) {
    var fields = new TreeMap<String, String>();
    flatten(
        "",
        withValues || kind == ApiKind.CUSTOM ? object : PrivateValues.hide(MASK, kind, object),
        fields,
        orders);
    // Nothing says which fields of a custom resource are private, and bytes have their placeholder
    // in Base64.
    fields.replaceAll((path, value) ->
        !withValues && (kind == ApiKind.CUSTOM || path.matches("(data|binaryData)\\..*"))
            ? MASK.placeholder("", path, value)
            : value);
    return fields;
  }

  private static void flatten(
      String path, Object value, Map<String, String> fields, Map<String, List<String>> orders) {
    if (DERIVED.matcher(path).matches()) {
      return;
    }
    if (value instanceof Tree tree && (!tree.isEmpty() || path.isEmpty())) {
      tree.forEach(
          (key, item) -> flatten(path.isEmpty() ? key : path + "." + key, item, fields, orders));
    } else if (value instanceof List<?> items && items.stream().allMatch(Tree.class::isInstance)) {
      List<String> names = items.stream().map(item -> ((Tree) item).text("name")).toList();
      boolean named = !names.contains("") && Set.copyOf(names).size() == names.size();
      if (named) {
        orders.put(path, names);
      }
      for (int i = 0; i < items.size(); i++) {
        Tree item = (Tree) items.get(i);
        flatten(
            path + "[" + (named ? names.get(i) : Integer.toString(i)) + "]",
            named ? item.without("name") : item,
            fields,
            orders);
      }
    } else {
      fields.put(path, value.toString());
    }
  }
}
