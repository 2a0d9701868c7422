package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** {@code kubectl expose}: a service with the labels, selector and ports of another object. */
final class KubectlExpose {
  private KubectlExpose() {}

  static CompletableFuture<Void> start(KubectlRun run) {
    return new ObjectSelection(run, run.line().arguments(), false)
        .each(object -> KubectlCreate.generated(run, service(run, object), "exposed"));
  }

  private static Tree service(KubectlRun run, Tree object) {
    KubectlLine line = run.line();
    ApiKind kind = KubectlRun.kindOf(object);
    if (kind == ApiKind.REPLICATION_CONTROLLER && Replayed.FIRST_COMMANDS.isSet(line)) {
      throw new KubectlException("cannot expose a ReplicationController");
    }
    Tree selector =
        switch (kind) {
          case POD -> object.labels();
          case SERVICE, REPLICATION_CONTROLLER -> object.tree("spec.selector");
          case DEPLOYMENT, REPLICA_SET -> object.tree("spec.selector.matchLabels");
          default ->
              throw new KubectlException(
                  "cannot expose a "
                      + run.typeOf(object).resource().qualified(object.text("kind")));
        };
    if (line.has("selector")) {
      selector = KubectlCreate.labels(line.text("selector"));
    } else if (selector.isEmpty() || object.has("spec.selector.matchExpressions")) {
      throw new KubectlException(
          "couldn't retrieve selectors via --selector flag or introspection: "
              + (kind == ApiKind.POD
                  ? "the pod has no labels and cannot be exposed"
                  : kind == ApiKind.SERVICE
                      ? "the service has no pod selector set"
                      : "couldn't convert expressions to map-based selector format"));
    }
    List<Tree> ports = ports(line, object, kind);
    if (ports.isEmpty() && !line.text("cluster-ip").equals("None")) {
      throw new KubectlException("couldn't find port via --port flag or introspection");
    }
    return KubectlCreate.named(run, ApiKind.SERVICE, line.text("name", object.name()))
        .with("metadata.labels", object.labels().isEmpty() ? null : object.labels())
        .put(
            "spec",
            Tree.of(
                "selector",
                selector,
                "ports",
                ports.isEmpty() ? null : ports,
                "type",
                line.text("type", null),
                "clusterIP",
                line.text("cluster-ip", null)));
  }

  private static List<Tree> ports(KubectlLine line, Tree object, ApiKind kind) {
    List<Tree> declared =
        kind == ApiKind.SERVICE
            ? object.trees("spec.ports")
            : (kind == ApiKind.POD ? object : object.tree("spec.template"))
                .trees("spec.containers").stream()
                    .flatMap(container -> container.trees("ports").stream())
                    .map(port -> port.put("port", port.number("containerPort")))
                    .toList();
    List<Tree> chosen =
        line.number("port")
            .map(number ->
                List.of(
                    declared.stream()
                        .filter(port -> port.number("port") == number)
                        .findFirst()
                        .orElse(Tree.of("port", number))))
            .orElse(declared);
    var ports = new ArrayList<Tree>();
    for (Tree port : chosen) {
      ports.add(
          Tree.of(
              "name",
              chosen.size() > 1 ? "port-" + (ports.size() + 1) : null,
              "port",
              port.number("port"),
              "protocol",
              line.text("protocol", port.text("protocol", "TCP")),
              "targetPort",
              KubectlCreate.numberOrText(
                  line.text("target-port", Long.toString(port.number("port"))))));
    }
    return ports;
  }
}
