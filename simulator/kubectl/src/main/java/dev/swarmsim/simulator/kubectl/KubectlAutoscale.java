package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.ResourceName;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** {@code kubectl autoscale}: a horizontal pod autoscaler for a workload. */
final class KubectlAutoscale {
  private KubectlAutoscale() {}

  static CompletableFuture<Void> start(KubectlRun run) {
    KubectlLine line = run.line();
    line.required("max");
    long max = line.number("max").orElseThrow();
    long min = line.number("min").orElse(-1L);
    if (max < 1) {
      throw new KubectlException("--max=MAXPODS is required and must be at least 1, max: " + max);
    } else if (max < min) {
      throw new KubectlException(
          "--max=MAXPODS must be larger or equal to --min=MINPODS, max: %d, min: %d"
              .formatted(max, min));
    } else if (line.has("cpu") && line.has("cpu-percent")) {
      throw new KubectlException("--cpu-percent and --cpu are mutually exclusive");
    }
    var metrics = new ArrayList<Tree>();
    line.number("cpu-percent")
        .filter(percent -> percent > 0)
        .ifPresent(percent -> metrics.add(metric("cpu", percent + "%")));
    Stream.of("cpu", "memory")
        .filter(line::has)
        .forEach(name -> metrics.add(metric(name, line.text(name))));
    Tree spec =
        Tree.of(
            "minReplicas",
            min > 0 ? min : null,
            "maxReplicas",
            max,
            "metrics",
            metrics.isEmpty() ? null : metrics);
    return new ObjectSelection(run, line.arguments(), false)
        .each(object -> {
          ResourceName resource = run.typeOf(object).resource();
          if (!resource.subresources().contains("scale")) {
            throw new KubectlException(
                "cannot autoscale a %s: could not find scale subresource for %s in discovery information"
                    .formatted(resource.kind(), ObjectPrinter.resource(resource)));
          }
          Tree target =
              Tree.of(
                  "apiVersion",
                  resource.apiVersion(),
                  "kind",
                  resource.kind(),
                  "name",
                  object.name());
          Tree scaler =
              KubectlCreate.named(run, ApiKind.AUTOSCALER, line.text("name", object.name()));
          return KubectlCreate.generated(
              run, scaler.put("spec", spec.put("scaleTargetRef", target)), "autoscaled");
        });
  }

  /** Reads a percentage or a quantity. A plain number counts millicores or mebibytes. */
  private static Tree metric(String name, String value) {
    String unit = !value.matches("[\\d.]+") ? "" : name.equals("cpu") ? "m" : "Mi";
    Tree target =
        value.matches("\\d{1,9}%")
            ? Tree.of(
                "type", "Utilization", "averageUtilization", Long.valueOf(value.replace("%", "")))
            : Tree.of("type", "AverageValue", "averageValue", value + unit);
    return Tree.of("type", "Resource", "resource", Tree.of("name", name, "target", target));
  }
}
