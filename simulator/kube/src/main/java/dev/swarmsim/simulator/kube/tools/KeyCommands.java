package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.kubernetes.etcd.StoreChange;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** {@code etcdctl get}, which lists the keys of objects as a real API server names them. */
final class KeyCommands {
  /** The kinds whose keys do not begin with their plural. */
  private static final Map<String, String> PREFIXES =
      Map.of(
          "nodes", "minions",
          "services", "services/specs",
          "endpoints", "services/endpoints",
          "ingresses", "ingress",
          "replicationcontrollers", "controllers",
          "customresourcedefinitions", "apiextensions.k8s.io/customresourcedefinitions",
          "apiservices", "apiregistration.k8s.io/apiservices");

  private KeyCommands() {}

  static CompletableFuture<?> get(ToolRun run) {
    ToolLine line = run.line();
    if (line.operands().size() > 1) {
      throw ToolException.lacking("swarmsim does not simulate a range_end; use --prefix");
    }
    String wanted =
        line.operand("get command needs one argument as key and an optional argument as range_end");
    long limit = ToolLine.wholeNumber("limit", line.text("limit", "0"));
    if (!line.isOn("keys-only")) {
      throw ToolException.lacking(
          "swarmsim does not store values as Kubernetes encodes them; add --keys-only");
    }
    return EtcdConnection.of(run)
        .read()
        .thenAccept(member -> {
          List<StoreChange> objects =
              member.store().entries().stream().filter(entry -> entry.value().has("kind")).toList();
          if (objects.stream().anyMatch(KeyCommands::isCustom)) {
            run.note("the keys of custom resources are left out");
          }
          objects.stream()
              .filter(entry -> !isCustom(entry))
              .map(KeyCommands::realKey)
              .filter(key -> line.isOn("prefix") ? key.startsWith(wanted) : key.equals(wanted))
              .sorted()
              .limit(limit == 0 ? Long.MAX_VALUE : limit)
              .forEach(key -> run.print(key + "\n"));
        });
  }

  private static boolean isCustom(StoreChange entry) {
    return ApiKind.of(entry.value()).isEmpty();
  }

  private static String realKey(StoreChange entry) {
    String[] parts = entry.key().split("/+", 2);
    return "/registry/" + PREFIXES.getOrDefault(parts[0], parts[0]) + "/" + parts[1];
  }
}
