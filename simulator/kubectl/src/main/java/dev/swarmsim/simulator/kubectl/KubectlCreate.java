package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.TreeEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** {@code kubectl create} and {@code kubectl run}: objects from files, or from flags. */
final class KubectlCreate {
  private KubectlCreate() {}

  static CompletableFuture<Void> fromFiles(KubectlRun run) {
    if (!run.line().has("filename")) {
      throw new KubectlException("must specify one of -f and -k");
    }
    return run.each(
        manifests(run, "create"),
        manifest ->
            create(run, manifest.type().kind(), manifest.object(), run.line().flag("save-config"))
                .exceptionally(
                    KubectlRun.rethrow(error -> error.when("creating", manifest.source()))));
  }

  static List<ManifestFiles.KubeManifest> manifests(KubectlRun run, String command) {
    if (!run.line().arguments().isEmpty()) {
      throw KubectlException.usage(
          "Unexpected args: [" + String.join(" ", run.line().arguments()) + "]", command);
    }
    List<ManifestFiles.KubeManifest> manifests = run.files().manifests(run);
    if (manifests.isEmpty() && !run.hasFailed()) {
      throw new KubectlException("no objects passed to " + command);
    }
    return manifests;
  }

  /** Adds what {@code --validate} asks the server to do with unknown fields. */
  static ApiRequest validated(KubectlRun run, ApiRequest request) {
    String mode = run.line().text("validate", "true");
    return request.with(
        "fieldValidation",
        switch (mode) {
          case "true", "strict" -> "Strict";
          case "warn" -> "Warn";
          case "false", "ignore" -> "Ignore";
          default ->
              throw new KubectlException(
                  "invalid - validate option \""
                      + mode
                      + "\"; must be one of: strict (or true), warn, ignore (or false)");
        });
  }

  /** Creates an object, and reports it. */
  static CompletableFuture<Void> create(
      KubectlRun run, ApiKind kind, Tree object, boolean saveConfig) {
    Tree sent = saveConfig ? KubectlApply.annotated(object) : object;
    // kubectl clears the version, so that the output of get can be created again.
    return send(run, kind, sent.without("metadata.resourceVersion"), object.namespace())
        .thenAccept(created -> run.report(created, "created"));
  }

  private static CompletableFuture<Tree> send(
      KubectlRun run, ApiKind kind, Tree object, String namespace) {
    return run.isDryRun("client")
        ? CompletableFuture.completedFuture(object)
        : run.send(
            validated(
                run,
                KubectlRun.about(
                    object,
                    new ApiRequest(
                        ApiRequest.Verb.CREATE, kind, namespace, "", "", object, Tree.EMPTY))));
  }

  /** Returns an object with a name, and with the namespace if the line has one. */
  static Tree named(KubectlRun run, ApiKind kind, String name) {
    return kind.named(kind.isNamespaced() ? run.line().text("namespace") : "", name);
  }

  /** Creates an object that flags describe. It is printed with the zero values of Go's types. */
  static CompletableFuture<Void> generated(KubectlRun run, Tree object, String operation) {
    ApiKind kind = KubectlRun.kindOf(object);
    Tree whole = TreeEncoder.expanded(kind.type(), object);
    return send(
            run,
            kind,
            run.line().flag("save-config") ? KubectlApply.annotated(whole) : whole,
            kind.isNamespaced() ? run.namespace() : "")
        .thenAccept(created -> run.report(created, operation));
  }

  private static CompletableFuture<Void> create(KubectlRun run, Tree object, String what) {
    return generated(run, object, "created")
        .exceptionally(
            KubectlRun.rethrow(
                error -> new KubectlException("failed to create " + what + error.getMessage())));
  }

  static CompletableFuture<Void> namespace(KubectlRun run) {
    return generated(run, named(run, ApiKind.NAMESPACE, run.line().name()), "created");
  }

  static CompletableFuture<Void> deployment(KubectlRun run) {
    KubectlLine line = run.line();
    line.required("image");
    Tree labels = Tree.of("app", line.name());
    var containers = new ArrayList<Tree>();
    for (String image : line.items("image")) {
      String name =
          image.substring(image.lastIndexOf('/') + 1).split("[:@]", 2)[0].replaceAll("[_.]", "-");
      containers.add(
          Tree.of(
              "name",
              name,
              "image",
              image,
              "command",
              orNull(line.trailing()),
              "ports",
              containers.isEmpty() ? ports(line) : null));
    }
    return create(
        run,
        named(run, ApiKind.DEPLOYMENT, line.name())
            .with("metadata.labels", labels)
            .with("spec.replicas", line.number("replicas").orElse(1L))
            .with("spec.selector.matchLabels", labels)
            .with("spec.template.metadata.labels", labels)
            .with("spec.template.spec.containers", containers),
        "deployment: ");
  }

  static CompletableFuture<Void> pod(KubectlRun run) {
    KubectlLine line = run.line();
    String image = line.required("image");
    if (line.arguments().isEmpty()) {
      throw KubectlException.usage("NAME is required for run", "run");
    }
    String name = line.arguments().getFirst();
    List<String> words =
        Stream.concat(line.arguments().stream().skip(1), line.trailing().stream()).toList();
    List<Tree> variables =
        line.all("env").stream()
            .map(text -> pair(text, "invalid env: " + text))
            .map(pair -> Tree.of("name", pair.getKey(), "value", pair.getValue()))
            .toList();
    Tree container =
        Tree.of(
            "name",
            name,
            "image",
            image,
            "ports",
            ports(line),
            "env",
            orNull(variables),
            "stdin",
            line.flag("stdin") ? true : null,
            "tty",
            line.flag("tty") ? true : null,
            line.flag("command") ? "command" : "args",
            orNull(words));
    Tree pod =
        named(run, ApiKind.POD, name)
            .with("metadata.labels", labels(line.text("labels", "run=" + name)))
            .with(
                "spec",
                Tree.of(
                    "containers",
                    List.of(container),
                    "dnsPolicy",
                    "ClusterFirst",
                    "restartPolicy",
                    line.text("restart", "Always")));
    if (!KubectlAttach.isRequested(run, words)) {
      return generated(run, pod, "created");
    }
    return send(
            run,
            ApiKind.POD,
            line.flag("save-config") ? KubectlApply.annotated(pod) : pod,
            run.namespace())
        .thenCompose(created -> KubectlAttach.toNewPod(run, created));
  }

  private static List<Tree> ports(KubectlLine line) {
    return line.number("port").map(port -> List.of(Tree.of("containerPort", port))).orElse(null);
  }

  private static <T> List<T> orNull(List<T> items) {
    return items.isEmpty() ? null : items;
  }

  /** Reads labels such as {@code a=b,c=d}. */
  static Tree labels(String text) {
    Tree labels = Tree.EMPTY;
    for (String label : text.split(",", -1)) {
      Map.Entry<String, String> pair = pair(label, "unexpected label spec: " + label);
      labels = labels.put(pair.getKey(), pair.getValue());
    }
    return labels;
  }

  private static Map.Entry<String, String> pair(String text, String error) {
    int equals = text.indexOf('=');
    if (equals <= 0) {
      throw new KubectlException(error);
    }
    return Map.entry(text.substring(0, equals), text.substring(equals + 1));
  }

  /** Returns a port or a count as a number, and a name or a percentage as text. */
  static Object numberOrText(String text) {
    return text.matches("\\d{1,18}") ? (Object) Long.valueOf(text) : text;
  }

  static CompletableFuture<Void> configMap(KubectlRun run) {
    Tree data = Tree.EMPTY;
    Tree binary = Tree.EMPTY;
    for (Map.Entry<String, byte[]> entry : data(run, "ConfigMap").entrySet()) {
      String text = new String(entry.getValue(), StandardCharsets.UTF_8);
      if (Arrays.equals(entry.getValue(), text.getBytes(StandardCharsets.UTF_8))) {
        data = data.put(entry.getKey(), text);
      } else {
        binary = binary.put(entry.getKey(), Base64.getEncoder().encodeToString(entry.getValue()));
      }
    }
    return create(
        run,
        named(run, ApiKind.CONFIG_MAP, run.line().name())
            .put("data", data.isEmpty() ? null : data)
            .put("binaryData", binary.isEmpty() ? null : binary),
        "configmap: ");
  }

  static CompletableFuture<Void> secret(KubectlRun run) {
    Tree data = Tree.EMPTY;
    for (Map.Entry<String, byte[]> entry : data(run, "Secret").entrySet()) {
      data = data.put(entry.getKey(), Base64.getEncoder().encodeToString(entry.getValue()));
    }
    return create(
        run,
        named(run, ApiKind.SECRET, run.line().name())
            .put("data", data.isEmpty() ? null : data)
            .put("type", run.line().text("type", null)),
        "secret ");
  }

  private static SortedMap<String, byte[]> data(KubectlRun run, String kind) {
    var entries = new ArrayList<Map.Entry<String, byte[]>>();
    for (String source : run.line().items("from-file")) {
      String path = source.substring(source.indexOf('=') + 1);
      entries.add(
          Map.entry(
              source.contains("=")
                  ? source.split("=", 2)[0]
                  : path.substring(path.lastIndexOf('/') + 1),
              run.files()
                  .bytes(path)
                  .orElseThrow(() ->
                      new KubectlException(
                          "error reading " + path + ": no such file or directory"))));
    }
    for (String text : run.line().all("from-literal")) {
      Map.Entry<String, String> literal =
          pair(text, "invalid literal source " + text + ", expected key=value");
      entries.add(Map.entry(literal.getKey(), literal.getValue().getBytes(StandardCharsets.UTF_8)));
    }
    var data = new TreeMap<String, byte[]>();
    for (Map.Entry<String, byte[]> entry : entries) {
      if (data.putIfAbsent(entry.getKey(), entry.getValue()) != null) {
        throw new KubectlException(
            "cannot add key \"%s\", another key by that name already exists in Data for %s \"%s\""
                .formatted(entry.getKey(), kind, run.line().name()));
      }
    }
    return data;
  }

  static CompletableFuture<Void> service(KubectlRun run, String type) {
    KubectlLine line = run.line();
    Tree labels = Tree.of("app", line.name());
    if (!line.has("tcp") && !line.text("clusterip").equals("None")) {
      throw new KubectlException("at least one tcp port specifier must be provided");
    }
    List<Tree> ports =
        line.items("tcp").stream()
            .map(pair ->
                Tree.of(
                    "name",
                    pair.replace(':', '-'),
                    "protocol",
                    "TCP",
                    "port",
                    numberOrText(pair.split(":", 2)[0]),
                    "targetPort",
                    numberOrText(pair.substring(pair.indexOf(':') + 1)),
                    "nodePort",
                    line.number("node-port").orElse(null)))
            .toList();
    return create(
        run,
        named(run, ApiKind.SERVICE, line.name())
            .with("metadata.labels", labels)
            .put(
                "spec",
                Tree.of(
                    "type",
                    type,
                    "selector",
                    labels,
                    "ports",
                    orNull(ports),
                    "clusterIP",
                    line.text("clusterip", null))),
        type + " service: ");
  }

  static CompletableFuture<Void> job(KubectlRun run) {
    return create(
        run,
        named(run, ApiKind.JOB, run.line().name())
            .with("spec.template.spec", jobPod(run.line(), "Never")),
        "job: ");
  }

  static CompletableFuture<Void> cronJob(KubectlRun run) {
    KubectlLine line = run.line();
    return create(
        run,
        named(run, ApiKind.CRON_JOB, line.name())
            .with("spec.schedule", line.required("schedule"))
            .with("spec.jobTemplate.metadata.name", line.name())
            .with("spec.jobTemplate.spec.template.spec", jobPod(line, "OnFailure")),
        "cronjob: ");
  }

  private static Tree jobPod(KubectlLine line, String restartPolicy) {
    return Tree.of(
        "restartPolicy",
        restartPolicy,
        "containers",
        List.of(
            Tree.of(
                "name",
                line.name(),
                "image",
                line.required("image"),
                "command",
                orNull(line.trailing()))));
  }

  static CompletableFuture<Void> budget(KubectlRun run) {
    KubectlLine line = run.line();
    boolean minimum = line.has("min-available");
    if (!line.has("selector")) {
      throw new KubectlException("a selector must be specified");
    } else if (minimum == line.has("max-unavailable")) {
      throw new KubectlException(
          minimum
              ? "min-available and max-unavailable cannot be both specified"
              : "one of min-available or max-unavailable must be specified");
    }
    return create(
        run,
        named(run, ApiKind.BUDGET, line.name())
            .with("spec.selector.matchLabels", labels(line.text("selector")))
            .with(
                minimum ? "spec.minAvailable" : "spec.maxUnavailable",
                numberOrText(line.text(minimum ? "min-available" : "max-unavailable"))),
        "poddisruptionbudgets: ");
  }
}
