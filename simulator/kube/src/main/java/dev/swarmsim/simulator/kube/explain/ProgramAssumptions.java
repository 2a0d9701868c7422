package dev.swarmsim.simulator.kube.explain;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.container.ContainerLifecycle;
import dev.swarmsim.simulator.container.host.StandaloneContainer;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeSoftware;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists what is assumed of the programs in pods.
 *
 * <p>Only a program knows whether it needs the files and servers that its variables name. Those
 * that are missing fail nothing in the model, so they are listed as reasons to doubt it.
 */
record ProgramAssumptions(KubeSoftware cluster) {
  private static final int MAX_LINES = 20;
  private static final Pattern NAMES_SERVER =
      Pattern.compile("(?i).*(HOST|HOSTNAME|ADDR|ADDRESS|URL|URI|ENDPOINT)");

  /**
   * An address or a URL whose host can only be a service: one label, or a name under {@code svc}.
   */
  private static final Pattern SERVICE =
      Pattern.compile(
          "(?:[\\w:+]++//)?(?:[^@/]*+@)?(?!localhost\\b)(?<name>[a-z][a-z0-9-]*+)"
              + "(?:\\.(?<namespace>[a-z0-9-]++)\\.svc(?:\\.cluster\\.local)?)?(?::\\d++)?(?:/.*)?");

  private ObjectCache objects() {
    return cluster.objects();
  }

  /** Returns the lines for the pods of a workload. */
  Stream<String> of(List<Tree> pods) {
    Set<String> uids = pods.stream().map(Tree::uid).collect(Collectors.toCollection(TreeSet::new));
    return Stream.concat(
            reports(uids).map(event -> line(containerOf(event), event.text("message"))),
            pods.stream().filter(Pods::isReady).limit(1).flatMap(this::unreported))
        .distinct();
  }

  /**
   * Returns the lines for a pod that its events do not have, also because those expire and have a
   * rate limit.
   */
  Stream<String> unreported(Tree pod) {
    List<String> reported =
        reports(Set.of(pod.uid())).map(ProgramAssumptions::containerOf).toList();
    return Pods.allContainers(pod).stream()
        .flatMap(container ->
            unreported(pod, container, reported.contains(container.text("name")))
                .map(text -> line(container.text("name"), text)))
        .limit(MAX_LINES);
  }

  private Stream<String> unreported(Tree pod, Tree container, boolean reported) {
    ContainerLifecycle run = lastRun(pod, container.text("name")).orElse(null);
    if (run == null) {
      return Stream.empty();
    }
    boolean byDefault = !container.has("command") && !container.has("args");
    boolean serves =
        run.runs() && run.assumesServer() && (byDefault || run.assumption().isPresent());
    Optional<String> assumed =
        serves && byDefault
            ? Optional.of(
                "swarmsim cannot run the image's own command, and assumes that it keeps running,"
                    + " whatever it needs")
            : run.assumption()
                .filter(_ -> !reported)
                .map("swarmsim cannot run %s, and assumes that it works"::formatted);
    return Stream.concat(
        assumed.stream(),
        container.trees("env").stream()
            .filter(_ -> serves)
            .flatMap(variable -> doubt(pod, container, variable).stream()));
  }

  private Optional<ContainerLifecycle> lastRun(Tree pod, String container) {
    return Stream.of("status.initContainerStatuses", "status.containerStatuses")
        .flatMap(path -> pod.trees(path).stream())
        .filter(status -> status.text("name").equals(container))
        .map(status -> status.text("containerID").replaceFirst(".*//", ""))
        .flatMap(id ->
            cluster.nodes().stream()
                .map(KubeNode::host)
                .filter(host -> host.name().equals(Pods.node(pod)))
                .flatMap(host -> host.containers().standalone().of(host.containerId(id)).stream()))
        .map(StandaloneContainer::lifecycle)
        .findFirst();
  }

  private Stream<Tree> reports(Set<String> podUids) {
    return objects().all(ApiKind.EVENT).stream()
        .filter(event ->
            event.text("reason").equals("NotSimulated")
                && podUids.contains(event.text("involvedObject.uid")));
  }

  private static String containerOf(Tree event) {
    return event.text("involvedObject.fieldPath").replaceAll(".*\\{|}", "");
  }

  private static String line(String container, String text) {
    return "assumed for container %s: %s".formatted(container, text);
  }

  private Optional<String> doubt(Tree pod, Tree container, Tree variable) {
    String value = variable.text("value");
    return missingFile(pod, container, value)
        .or(() ->
            NAMES_SERVER.matcher(variable.text("name")).matches()
                ? missingServer(pod, value)
                : Optional.empty())
        .map(missing -> "it runs although %s names %s".formatted(variable.text("name"), missing));
  }

  private Optional<String> missingServer(Tree pod, String address) {
    Matcher host = SERVICE.matcher(address);
    if (!host.matches()
        || address.matches("true|false|yes|no|none")
        || pod.trees("spec.hostAliases").stream()
            .anyMatch(alias -> alias.texts("hostnames").contains(host.group("name")))) {
      return Optional.empty();
    }
    String name = host.group("name");
    Optional<Tree> service =
        objects()
            .find(
                ApiKind.SERVICE,
                Objects.requireNonNullElse(host.group("namespace"), pod.namespace()),
                name);
    if (service.isEmpty()) {
      return Optional.of(name + ", and there is no such service");
    }
    return service
        .filter(found ->
            found.has("spec.selector")
                && new TrafficReasons(objects()).backends(found).stream().noneMatch(Pods::isReady))
        .map(_ -> "the service " + name + ", which has no ready pod");
  }

  private Optional<String> missingFile(Tree pod, Tree container, String path) {
    int slash = path.lastIndexOf('/');
    String directory = path.substring(0, Math.max(0, slash));
    String file = path.substring(slash + 1);
    List<Tree> mounts = container.trees("volumeMounts");
    if (slash < 1
        || file.isEmpty()
        || mounts.stream().anyMatch(mount -> mount.text("mountPath").equals(path))) {
      return Optional.empty();
    }
    return mounts.stream()
        .filter(mount ->
            mount.text("mountPath").replaceFirst("/$", "").equals(directory)
                && !mount.has("subPath"))
        .flatMap(mount ->
            pod.trees("spec.volumes").stream()
                .filter(volume -> volume.text("name").equals(mount.text("name"))))
        .filter(volume ->
            (volume.has("projected") ? volume.trees("projected.sources") : List.of(volume))
                .stream().noneMatch(source -> mayHave(source, pod.namespace(), file)))
        .findFirst()
        .map(volume ->
            "the file %s, for which the volume %s has no key".formatted(path, volume.text("name")));
  }

  /** Only the files of secrets and config maps are known from the objects. */
  private boolean mayHave(Tree source, String namespace, String file) {
    boolean secret = source.has("secret");
    Tree reference = source.tree(secret ? "secret" : "configMap");
    if (reference.isEmpty()) {
      return true;
    } else if (reference.has("items")) {
      return reference.trees("items").stream()
          .anyMatch(item -> (item.text("path") + "/").startsWith(file + "/"));
    }
    return objects()
        .find(
            secret ? ApiKind.SECRET : ApiKind.CONFIG_MAP,
            namespace,
            reference.text("secretName", reference.text("name")))
        .filter(object ->
            object.tree("data").get(file) != null || object.tree("binaryData").get(file) != null)
        .isPresent();
  }
}
