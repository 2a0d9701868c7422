package dev.swarmsim.kubernetes.object;

import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A label selector: all its requirements must hold. */
public record Selector(List<Requirement> requirements) {
  public static final Selector EVERYTHING = new Selector(List.of());
  public static final Selector NOTHING =
      new Selector(List.of(new Requirement("", "In", List.of())));

  /**
   * One condition on a label.
   *
   * @param operator {@code =}, In, NotIn, Exists, DoesNotExist, Gt or Lt
   */
  public record Requirement(String key, String operator, List<String> values) {
    public static Requirement of(Tree expression) {
      return new Requirement(
          expression.text("key"), expression.text("operator"), expression.texts("values"));
    }

    public boolean matches(Tree labels) {
      Object value = labels.get(key);
      return switch (operator) {
        case "=", "In" -> value != null && values.contains(value);
        case "NotIn" -> value == null || !values.contains(value);
        case "Exists" -> value != null;
        case "DoesNotExist" -> value == null;
        case "Gt", "Lt" -> compares(labels.value(key));
        default -> false;
      };
    }

    private boolean compares(String value) {
      String number = "-?[0-9]{1,18}";
      return values.size() == 1
          && value.matches(number)
          && values.getFirst().matches(number)
          && Long.signum(Long.parseLong(value) - Long.parseLong(values.getFirst()))
              == (operator.equals("Gt") ? 1 : -1);
    }

    @Override
    public String toString() {
      String list = String.join(",", new TreeSet<>(values));
      return switch (operator) {
        case "In" -> key + " in (" + list + ")";
        case "NotIn" -> key + " notin (" + list + ")";
        case "Exists" -> key;
        case "DoesNotExist" -> "!" + key;
        case "Gt" -> key + ">" + list;
        case "Lt" -> key + "<" + list;
        default -> key + "=" + list;
      };
    }
  }

  public Selector {
    requirements = requirements.stream().sorted(Comparator.comparing(Requirement::key)).toList();
  }

  /** Returns the selector that requires all these labels. */
  public static Selector ofLabels(Tree labels) {
    return new Selector(
        labels.keys().stream()
            .map(key -> new Requirement(key, "=", List.of(labels.value(key))))
            .toList());
  }

  /** Returns the selector in a field of an object. A missing one selects nothing. */
  public static Selector at(Tree object, String path) {
    if (!object.has(path)) {
      return NOTHING;
    }
    Tree given = object.tree(path);
    return ofLabels(given.tree("matchLabels"))
        .and(new Selector(given.trees("matchExpressions").stream().map(Requirement::of).toList()));
  }

  /** Returns the selector of a workload. That of a replication controller is a map of labels. */
  public static Selector ofWorkload(Tree workload) {
    return workload.text("kind").equals("ReplicationController")
        ? ofLabels(workload.tree("spec.selector"))
        : at(workload, "spec.selector");
  }

  public Selector and(Selector other) {
    return other.requirements.isEmpty()
        ? this
        : new Selector(
            Stream.concat(requirements.stream(), other.requirements.stream()).distinct().toList());
  }

  public boolean matches(Tree labels) {
    for (int i = 0; i < requirements.size(); i++) {
      if (!requirements.get(i).matches(labels)) {
        return false;
      }
    }
    return true;
  }

  /** Returns the labels, as {@code key=value}, that every match has. An index needs only one. */
  public List<String> fixedLabels() {
    return requirements.stream()
        .filter(one -> one.operator().equals("="))
        .map(Requirement::toString)
        .toList();
  }

  @Override
  public String toString() {
    return requirements.stream().map(Requirement::toString).collect(Collectors.joining(","));
  }
}
