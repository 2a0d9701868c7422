package dev.swarmsim.simulator.kubectl.describe;

import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.table.AutoscalerTargets;
import java.util.List;
import java.util.stream.Collectors;

/** Describes namespaces, and the kinds that limit or scale the pods in them. */
final class LimitDescription {
  private LimitDescription() {}

  static void namespace(Description text) {
    String name = text.object().name();
    text.names().metadata().field("Status", text.object().text("status.phase"));
    List<Tree> quotas =
        text.related(ApiKind.QUOTA).filter(one -> one.namespace().equals(name)).toList();
    text.line(0, quotas.isEmpty() ? "\nNo resource quota." : "\nResource Quotas");
    for (Tree quota : quotas) {
      text.field(1, "Name", quota.name())
          .line(1, "Resource\tUsed\tHard")
          .line(1, "--------\t---\t---");
      usage(text, 1, quota);
    }
    List<Tree> ranges =
        text.related(ApiKind.LIMIT_RANGE).filter(one -> one.namespace().equals(name)).toList();
    text.line(0, ranges.isEmpty() ? "\nNo LimitRange resource." : "\nResource Limits");
    if (!ranges.isEmpty()) {
      limits(text, " ", ranges);
    }
  }

  static void quota(Description text) {
    text.names();
    if (text.object().has("spec.scopes")) {
      text.field("Scopes", String.join(", ", text.object().texts("spec.scopes")));
    }
    usage(text.line(0, "Resource\tUsed\tHard\n--------\t----\t----"), 0, text.object());
  }

  private static void usage(Description text, int level, Tree quota) {
    quota
        .tree("status.hard")
        .forEach((resource, hard) ->
            text.line(
                level,
                resource
                    + "\t"
                    + or(quota.tree("status.used").value(resource), "0")
                    + "\t"
                    + hard));
  }

  static void limitRange(Description text) {
    limits(text.names(), "", List.of(text.object()));
  }

  private static void limits(Description text, String indent, List<Tree> ranges) {
    text.line(
            0,
            indent
                + "Type\tResource\tMin\tMax\tDefault Request\tDefault Limit\tMax Limit/Request"
                + " Ratio")
        .line(
            0,
            indent
                + "----\t--------\t---\t---\t---------------\t-------------"
                + "\t-----------------------");
    List<String> bounds =
        List.of("min", "max", "defaultRequest", "default", "maxLimitRequestRatio");
    for (Tree limit :
        ranges.stream().flatMap(range -> range.trees("spec.limits").stream()).toList()) {
      for (String resource :
          bounds.stream().map(limit::tree).reduce(Tree.EMPTY, Tree::putAll).keys()) {
        String cells =
            bounds.stream()
                .map(bound -> or(limit.tree(bound).value(resource), "-"))
                .collect(Collectors.joining("\t"));
        text.line(0, indent + limit.text("type") + "\t" + resource + "\t" + cells);
      }
    }
  }

  private static String or(String value, String missing) {
    return value.isEmpty() ? missing : value;
  }

  static void budget(Description text) {
    Tree budget = text.object();
    text.names()
        .optional("Min available", "spec.minAvailable")
        .optional("Max unavailable", "spec.maxUnavailable")
        .field(
            "Selector",
            budget.has("spec.selector")
                ? Description.orNone(Selector.at(budget, "spec.selector").toString())
                : "<unset>")
        .line(0, "Status:")
        .field(2, "Allowed disruptions", budget.number("status.disruptionsAllowed"))
        .field(2, "Current", budget.number("status.currentHealthy"))
        .field(2, "Desired", budget.number("status.desiredHealthy"))
        .field(2, "Total", budget.number("status.expectedPods"))
        .events();
  }

  static void autoscaler(Description text) {
    Tree scaler = text.object();
    String kind = scaler.text("spec.scaleTargetRef.kind");
    text.names()
        .metadata()
        .created()
        .field("Reference", kind + "/" + scaler.text("spec.scaleTargetRef.name"))
        .field("Metrics", "( current / target )");
    List<Tree> metrics = scaler.trees("spec.metrics");
    List<Tree> statuses = scaler.trees("status.currentMetrics");
    for (int i = 0; i < metrics.size(); i++) {
      metric(
          text,
          metrics.get(i),
          i < statuses.size()
              ? AutoscalerTargets.source(statuses.get(i)).tree("current")
              : Tree.EMPTY);
    }
    text.value("Min replicas", "spec.minReplicas", "<unset>")
        .optional("Max replicas", "spec.maxReplicas");
    if (scaler.has("spec.behavior")) {
      text.line(0, "Behavior:");
      rules(text, "Scale Up", scaler.tree("spec.behavior.scaleUp"));
      rules(text, "Scale Down", scaler.tree("spec.behavior.scaleDown"));
    }
    text.field(
        kind + " pods",
        "%d current / %d desired"
            .formatted(
                scaler.number("status.currentReplicas"), scaler.number("status.desiredReplicas")));
    if (scaler.has("status.conditions")) {
      text.line(0, "Conditions:").tableHead("Type\tStatus\tReason\tMessage");
      for (Tree one : scaler.trees("status.conditions")) {
        text.line(
            1,
            String.join(
                "\t",
                one.text("type"),
                one.text("status"),
                one.text("reason"),
                one.text("message")));
      }
    }
    text.events();
  }

  private static void metric(Description text, Tree metric, Tree current) {
    Tree source = AutoscalerTargets.source(metric);
    Tree target = source.tree("target");
    String name =
        source.has("name")
            ? "resource " + source.text("name") + " on pods"
            : "\"" + source.text("metric.name") + "\"";
    if (target.has("averageUtilization")) {
      String used =
          current.has("averageUtilization")
              ? "%d%% (%s)"
                  .formatted(current.number("averageUtilization"), current.text("averageValue"))
              : "<unknown>";
      text.field(
          1,
          name + "  (as a percentage of request)",
          used + " / " + target.number("averageUtilization") + "%");
    } else {
      String field = target.has("averageValue") ? "averageValue" : "value";
      text.field(1, name, current.text(field, "<unknown>") + " / " + target.text(field));
    }
  }

  private static void rules(Description text, String direction, Tree rules) {
    text.line(1, direction + ":");
    if (rules.has("stabilizationWindowSeconds")) {
      text.line(
          2, "Stabilization Window: " + rules.number("stabilizationWindowSeconds") + " seconds");
    }
    text.line(2, "Select Policy: " + rules.text("selectPolicy", "Max")).line(2, "Policies:");
    for (Tree policy : rules.trees("policies")) {
      text.line(
          3,
          "- Type: %s\tValue: %d\tPeriod: %d seconds"
              .formatted(
                  policy.text("type"), policy.number("value"), policy.number("periodSeconds")));
    }
  }
}
