package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.FieldErrors;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The rules of a limit range, and the admission plugin LimitRanger, which applies it. */
public final class LimitRanges implements KindRules {
  private static final String RATIO = "maxLimitRequestRatio";

  LimitRanges() {}

  @Override
  public Tree defaults(Tree range) {
    return range.edit(
        "spec.limits",
        item -> {
          if (!item.text("type").equals("Container")) {
            return item;
          }
          Tree limits = item.tree("max").putAll(item.tree("default"));
          return item.put("default", limits)
              .put(
                  "defaultRequest",
                  item.tree("min").putAll(limits).putAll(item.tree("defaultRequest")));
        });
  }

  @Override
  public void validate(Part whole, Tree old, Context context) {
    check(whole.tree(), whole.errors());
    SchemaRules.check(ApiKind.LIMIT_RANGE.type(), whole);
  }

  private void check(Tree range, FieldErrors errors) {
    var types = new LinkedHashSet<Object>();
    PodSpecRules.each(
        "spec",
        range.tree("spec"),
        "limits",
        (path, item) -> {
          String type = item.text("type");
          Part limit = Part.named(path, item, errors);
          if (limit.at("type").matches(NameRules::qualified)) {
            limit
                .at("type")
                .invalidIf(
                    !type.matches("Pod|Container|PersistentVolumeClaim|.+/.+"),
                    "must be a standard limit type or fully qualified");
          }
          limit.at("type").unique(types);
          limit
              .at("limits")
              .requiredIf(
                  type.equals("PersistentVolumeClaim")
                      && !item.has("min.storage")
                      && !item.has("max.storage"),
                  "either minimum or maximum storage value is required, but neither was provided");
          Tree checked = item;
          for (String field : List.of("default", "defaultRequest")) {
            if (type.equals("Pod") && item.has(field)) {
              errors.forbidden(path + "." + field, "may not be specified when `type` is 'Pod'");
              checked = checked.without(field);
            }
          }
          ordered(path, checked, "min", "min", "max", errors);
          ordered(path, checked, "defaultRequest", "min", "defaultRequest", errors);
          ordered(path, checked, "defaultRequest", "defaultRequest", "max", errors);
          ordered(path, checked, "defaultRequest", "defaultRequest", "default", errors);
          ordered(path, checked, "default", "min", "default", errors);
          ordered(path, checked, "default", "default", "max", errors);
          amounts(item.tree(RATIO))
              .forEach((name, ratio) -> {
                if (ratio.compareTo(Quantity.of(1)) < 0) {
                  errors.invalid(
                      path + "." + RATIO + "[" + name + "]",
                      ratio.toString(),
                      "ratio " + ratio + " is less than 1");
                }
                if (item.tree("min").get(name) instanceof String min
                    && item.tree("max").get(name) instanceof String max) {
                  double most =
                      Quantity.parse(max).amount().doubleValue()
                          / Quantity.parse(min).amount().doubleValue();
                  limit
                      .at(RATIO)
                      .key(name)
                      .invalidIf(
                          ratio.amount().doubleValue() > most,
                          String.format(
                              Locale.ROOT, "ratio %s is greater than max/min = %f", ratio, most));
                }
              });
        });
  }

  private static void ordered(
      String path, Tree item, String blamed, String lower, String upper, FieldErrors errors) {
    Map<String, Quantity> high = amounts(item.tree(upper));
    amounts(item.tree(lower))
        .forEach((name, low) -> {
          if (high.containsKey(name) && low.compareTo(high.get(name)) > 0) {
            errors.invalid(
                path + "." + blamed + "[" + name + "]",
                // For a default, Kubernetes shows the bound.
                item.tree(!blamed.equals("default") ? blamed : lower.equals("min") ? lower : upper)
                    .value(name),
                "%s value %s is greater than %s value %s"
                    .formatted(
                        lower.replace("Request", " request"),
                        low,
                        lower.equals("defaultRequest") && upper.equals("default")
                            ? "default limit"
                            : upper.replace("Request", " request"),
                        high.get(name)));
          }
        });
  }

  private static Map<String, Quantity> amounts(Tree texts) {
    var amounts = new TreeMap<String, Quantity>();
    texts.keys().forEach(name -> amounts.put(name, Quantity.parse(texts.value(name))));
    return amounts;
  }

  /** Gives the containers of a new pod the requests and limits that they lack. */
  public static Tree withDefaults(Tree given, ObjectCache objects) {
    Tree pod = given;
    for (Tree range : objects.in(ApiKind.LIMIT_RANGE, given.namespace())) {
      for (Tree item : range.trees("spec.limits")) {
        var notes = new ArrayList<String>();
        if (item.text("type").equals("Container")) {
          pod =
              pod.edit("spec.containers", one -> filled(one, "container", item, notes))
                  .edit("spec.initContainers", one -> filled(one, "init container", item, notes));
        }
        pod =
            notes.isEmpty()
                ? pod
                : pod.withAnnotation(
                    "kubernetes.io/limit-ranger",
                    "LimitRanger plugin set: " + String.join("; ", notes));
      }
    }
    return pod;
  }

  private static Tree filled(Tree given, String noun, Tree item, List<String> notes) {
    Tree container = given;
    for (String part : List.of("request", "limit")) {
      String path = "resources." + part + "s";
      Tree added =
          item.tree(part.equals("limit") ? "default" : "defaultRequest")
              .mapValues((name, amount) -> given.tree(path).get(name) == null ? amount : null);
      if (!added.isEmpty()) {
        notes.add(
            "%s %s for %s %s"
                .formatted(String.join(", ", added.keys()), part, noun, given.text("name")));
        container = container.with(path, given.tree(path).putAll(added));
      }
    }
    return container;
  }

  /** Rejects a new pod or claim that lies outside a range of its namespace. */
  public static void require(ApiKind kind, Tree object, ObjectCache objects) {
    for (Tree range : objects.in(ApiKind.LIMIT_RANGE, object.namespace())) {
      var problems = new LinkedHashSet<String>();
      for (Tree item : range.trees("spec.limits")) {
        String type = item.text("type");
        if (kind == ApiKind.POD && type.equals("Container")) {
          Pods.allContainers(object)
              .forEach(one ->
                  check(
                      item,
                      amounts(one.tree("resources.requests")),
                      amounts(one.tree("resources.limits")),
                      problems));
        } else if (type.equals(kind.kind())) {
          boolean pod = kind == ApiKind.POD;
          check(
              item,
              pod
                  ? Pods.resources(object, "requests")
                  : amounts(object.tree("spec.resources.requests")),
              pod ? Pods.resources(object, "limits") : Map.of(),
              problems);
        }
      }
      if (!problems.isEmpty()) {
        throw ApiError.forbidden(
            kind, object.name(), problems.size() == 1 ? problems.getFirst() : problems.toString());
      }
    }
  }

  private static void check(
      Tree item,
      Map<String, Quantity> requests,
      Map<String, Quantity> limits,
      Set<String> problems) {
    String type = item.text("type");
    amounts(item.tree("min"))
        .forEach((name, min) ->
            beyond(-1, min, "request", requests.get(name))
                .or(() -> beyond(-1, min, "limit", limits.getOrDefault(name, min)))
                .ifPresent(how ->
                    problems.add(
                        "minimum %s usage per %s is %s%s".formatted(name, type, min, how))));
    boolean claim = type.equals("PersistentVolumeClaim");
    amounts(item.tree("max"))
        .forEach((name, max) ->
            beyond(1, max, "limit", claim ? max : limits.get(name))
                .or(() ->
                    beyond(1, max, "request", requests.getOrDefault(name, claim ? null : max)))
                .ifPresent(how ->
                    problems.add(
                        "maximum %s usage per %s is %s%s".formatted(name, type, max, how))));
    amounts(claim ? Tree.EMPTY : item.tree(RATIO))
        .forEach((name, max) -> {
          double request = requests.getOrDefault(name, Quantity.ZERO).millis();
          double limit = limits.getOrDefault(name, Quantity.ZERO).millis();
          if (request == 0 || limit == 0 || limit / request * 1000 > max.millis()) {
            problems.add(
                "%s max limit to request ratio per %s is %s, but %s"
                    .formatted(
                        name,
                        type,
                        max,
                        request == 0 || limit == 0
                            ? "no %s is specified or %1$s is 0"
                                .formatted(request == 0 ? "request" : "limit")
                            : String.format(Locale.ROOT, "provided ratio is %f", limit / request)));
          }
        });
  }

  /** Returns the end of the message if an amount is null, or on the wrong side of a bound. */
  private static Optional<String> beyond(int side, Quantity bound, String part, Quantity amount) {
    return amount == null
        ? Optional.of(".  No " + part + " is specified")
        : Optional.of(", but " + part + " is " + amount)
            .filter(_ -> Integer.signum(amount.compareTo(bound)) == side);
  }
}
