package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.custom.CustomType;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.ApiView;
import dev.swarmsim.kubernetes.schema.ResourceName;
import dev.swarmsim.simulator.kubectl.text.TabbedText;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The commands that describe the API itself, and so need no etcd: {@code version}, {@code
 * api-resources} and {@code api-versions}. Also {@code cluster-info}, which does need it.
 */
final class KubectlDiscovery {
  private static final List<String> VERBS =
      List.of("create", "delete", "deletecollection", "get", "list", "patch", "update", "watch");

  private static final long HEALTH_TIMEOUT_NANOS = 2 * Times.SECOND;

  private KubectlDiscovery() {}

  private static CompletableFuture<Void> connect(KubectlRun run) {
    run.line().requireArguments(0);
    var _ = run.connection().url(run.config(), run.line());
    return run.connection().call((_, _, response) -> response.complete(null));
  }

  /** {@code get --raw}, only for {@code /livez}, {@code /readyz} and {@code /healthz}. */
  static CompletableFuture<Void> health(KubectlRun run) {
    String path = run.line().text("raw");
    if (!path.matches("/(livez|readyz|healthz)(\\?verbose)?")
        || !run.line().arguments().isEmpty()) {
      throw KubectlException.needsServe("`get --raw` but for /livez, /readyz and /healthz");
    }
    String name = path.replaceFirst("/(\\w+).*", "$1");
    return run.connection()
        .<Boolean>call((process, server, response) -> {
          server.checkStore(works -> response.complete(works && process.hasRoles()));
          ApiConnection.atEnd(
              run.connection().sleep(HEALTH_TIMEOUT_NANOS), () -> response.complete(false));
        })
        .thenAccept(healthy -> {
          if (!healthy) {
            throw KubectlException.fatal(
                "Error from server (InternalError): an error on the server (\"[+]ping ok\\n[-]etcd failed: reason withheld\\n%s check failed\") has prevented the request from succeeding"
                    .formatted(name),
                1);
          }
          run.write(
              1, path.contains("?") ? "[+]ping ok\n[+]etcd ok\n" + name + " check passed\n" : "ok");
        });
  }

  static CompletableFuture<Void> version(KubectlRun run) {
    KubectlLine line = run.line();
    line.requireArguments(0);
    String version = ApiEndpoint.VERSION + "+swarmsim";
    String[] parts = version.split("[v.]", -1);
    Tree info = Tree.of("major", parts[1], "minor", parts[2], "gitVersion", version);
    boolean clientOnly = line.flag("client");
    if (!line.has("output")) {
      run.print("Client Version: " + version);
    }
    return (clientOnly ? KubectlRun.done() : connect(run))
        .thenRun(() -> {
          if (line.has("output")) {
            run.write(
                1,
                ObjectPrinter.print(
                    line,
                    Tree.of("clientVersion", info, "serverVersion", clientOnly ? null : info)));
          } else if (!clientOnly) {
            run.print("Server Version: " + version);
          }
        });
  }

  static CompletableFuture<Void> clusterInfo(KubectlRun run) {

    String url = run.connection().url(run.config(), run.line());
    String namespace = run.line().text("namespace", "kube-system");
    return run.list(ApiKind.SERVICE, namespace, "kubernetes.io/cluster-service=true", "")
        .thenAccept(services -> {
          run.print("Kubernetes control plane is running at " + url);
          for (Tree service : services) {
            String port =
                service.trees("spec.ports").stream()
                    .map(one -> one.text("name"))
                    .findFirst()
                    .orElse("");
            String label = service.labels().value("kubernetes.io/name");
            run.print(
                "%s is running at %s/api/v1/namespaces/%s/services/%s/proxy"
                    .formatted(
                        label.isEmpty() ? service.name() : label,
                        url,
                        namespace,
                        service.name() + (port.isEmpty() ? "" : ":" + port)));
          }
        });
  }

  /** Returns the kinds that the other commands accept, by group and name. */
  private static List<ResourceName> served(KubectlRun run) {
    return Stream.concat(
            ApiKind.BUILT_IN.stream().map(ApiKind::resource),
            run.customTypes().stream()
                .filter(type -> type.version().flag("storage"))
                .map(CustomType::resource))
        .sorted(Comparator.comparing(ResourceName::group).thenComparing(ResourceName::plural))
        .toList();
  }

  static CompletableFuture<Void> versions(KubectlRun run) {
    var versions = new TreeSet<String>();
    served(run).forEach(resource -> versions.add(resource.apiVersion()));
    run.customTypes().forEach(type -> versions.add(type.resource().apiVersion()));
    versions.add(ApiView.AUTOSCALER_V1.resource().apiVersion());
    return connect(run).thenRun(() -> versions.forEach(run::print));
  }

  static CompletableFuture<Void> resources(KubectlRun run) {
    KubectlLine line = run.line();
    String format = line.text("output");
    boolean wide = format.equals("wide");
    var table = new TabbedText();
    if (!format.equals("name") && !line.flag("no-headers")) {
      table.line(
          0,
          "NAME\tSHORTNAMES\tAPIVERSION\tNAMESPACED\tKIND" + (wide ? "\tVERBS\tCATEGORIES" : ""));
    }
    for (ResourceName one : served(run)) {
      if (line.flag("namespaced", one.namespaced()) != one.namespaced()
          || !line.text("api-group", one.group()).equals(one.group())
          || !VERBS.containsAll(line.items("verbs"))) {
        continue;
      }
      String row =
          String.join(
              "\t",
              one.plural(),
              String.join(",", one.shortNames()),
              one.apiVersion(),
              String.valueOf(one.namespaced()),
              one.kind());
      String more = "\t" + String.join(",", VERBS) + "\t" + String.join(",", one.categories());
      table.line(0, format.equals("name") ? one.qualified(one.plural()) : wide ? row + more : row);
    }
    return connect(run).thenRun(() -> run.write(1, table.asTable()));
  }
}
