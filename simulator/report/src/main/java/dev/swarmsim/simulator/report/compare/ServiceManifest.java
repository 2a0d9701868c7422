package dev.swarmsim.simulator.report.compare;

import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.HealthCheck;
import dev.swarmsim.scheduler.model.Placement;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.Resources;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.UpdateConfig;
import dev.swarmsim.scheduler.placement.Constraint;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Translates a Swarm service into a workload of Kubernetes, and a service for its published ports.
 */
final class ServiceManifest {

  /** Leaves room for the suffixes of a replica set and a pod. */
  private static final int MAX_NAME_LENGTH = 47;

  /** The default of Kubernetes. */
  private static final long PROGRESS_DEADLINE_SECONDS = 600;

  private static final String LABEL_PART = "[A-Za-z0-9]([\\w.-]{0,61}[A-Za-z0-9])?";
  private static final Pattern PREFIXED =
      Pattern.compile("(?=[^/]{1,253}/)[a-z0-9]+(-+[a-z0-9]+|\\.[a-z0-9]+)*/" + LABEL_PART);

  private final ServiceSpec spec;
  private final ContainerSpec container;
  private final List<PortConfig> ports;
  private final String name;
  private final Tree labels;
  private final Set<String> omitted = new LinkedHashSet<>();

  ServiceManifest(ServiceSpec spec, List<PortConfig> ports) {
    this.spec = spec;
    this.container = spec.getTask().getContainer();
    this.ports = ports;
    this.name = name(spec.getAnnotations().getName());
    this.labels = Tree.of("app", name);
  }

  /**
   * Returns a name of Swarm in the form that Kubernetes requires, such as {@code shop-web} for
   * {@code shop_web}.
   */
  static String name(String given) {
    String name =
        given.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "-").replaceFirst("^(?![a-z])", "x");
    return name.substring(0, Math.min(MAX_NAME_LENGTH, name.length())).replaceFirst("-+$", "");
  }

  /** Returns the name of a swarm's machine in Kubernetes. */
  static String nodeName(String host) {
    return OrchestratorProfile.KUBERNETES.nodeName(
        host.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9.]", "-"));
  }

  /**
   * Returns the parts of translated settings that {@link #workload} has left out; see also {@link
   * DroppedSettings}.
   */
  List<String> omitted() {
    return List.copyOf(omitted);
  }

  /**
   * Returns a label's value in a form that Kubernetes accepts, for a node and a constraint alike.
   * It is in lower case, because Swarm's constraints ignore case.
   */
  static String labelValue(String value) {
    return value.isEmpty() ? "" : labelPart(value.toLowerCase(Locale.ROOT));
  }

  /** Returns a label's key in a form that Kubernetes accepts. */
  static String labelKey(String key) {
    return PREFIXED.matcher(key).matches() ? key : labelPart(key);
  }

  private static String labelPart(String text) {
    return text.matches(LABEL_PART) ? text : "x" + Integer.toHexString(text.hashCode());
  }

  private void omit(boolean present, String what) {
    if (present) {
      omitted.add(what);
    }
  }

  /**
   * Returns a deployment, a daemon set or a job; empty for a global job, which Kubernetes lacks.
   */
  Optional<Tree> workload() {
    Tree template = Tree.of("metadata", Tree.of("labels", labels), "spec", pod());
    Tree common =
        Tree.of(
            "selector",
            Tree.of("matchLabels", labels),
            "template",
            template,
            "minReadySeconds",
            seconds(spec.getUpdate().getDelay()));
    if (spec.getTask().getForceUpdate() > 0) {
      common =
          common.with(
              "template.metadata.annotations",
              Tree.of("forced", Long.toString(spec.getTask().getForceUpdate())));
    }
    return switch (spec.getModeCase()) {
      case GLOBAL ->
          Optional.of(object(ApiKind.DAEMON_SET, common.put("updateStrategy", strategy())));
      case GLOBAL_JOB -> Optional.empty();
      case REPLICATED_JOB ->
          Optional.of(
              object(
                  ApiKind.JOB,
                  Tree.of(
                      "completions", spec.getReplicatedJob().getTotalCompletions(),
                      "parallelism", spec.getReplicatedJob().getMaxConcurrent(),
                      "template", template.with("spec.restartPolicy", "Never"))));
      default ->
          Optional.of(
              object(
                  ApiKind.DEPLOYMENT,
                  common
                      .put("replicas", spec.getReplicated().getReplicas())
                      .put("strategy", strategy())
                      // The deadline must be longer than minReadySeconds.
                      .put(
                          "progressDeadlineSeconds",
                          PROGRESS_DEADLINE_SECONDS + seconds(spec.getUpdate().getDelay()))));
    };
  }

  /** Returns the counterpart of the routing mesh; empty without such ports. */
  Optional<Tree> service() {
    List<Tree> published =
        ports.stream()
            .filter(port ->
                port.getPublishMode() == PortConfig.PublishMode.INGRESS
                    && port.getPublishedPort() > 0)
            .map(port ->
                Tree.of(
                    "name",
                        port.getProtocol().name().toLowerCase(Locale.ROOT)
                            + port.getPublishedPort(),
                    "port", port.getPublishedPort(),
                    "targetPort", port.getTargetPort(),
                    "protocol", port.getProtocol().name()))
            .toList();
    return Optional.of(
            object(
                ApiKind.SERVICE,
                Tree.of("type", "NodePort", "selector", labels, "ports", published)))
        .filter(_ -> !published.isEmpty());
  }

  private Tree object(ApiKind kind, Tree body) {
    return kind.typed(kind.named("default", name)).put("spec", body);
  }

  private static long seconds(long nanos) {
    return Math.ceilDiv(nanos, Times.SECOND);
  }

  private Tree strategy() {
    long parallelism = spec.hasUpdate() ? spec.getUpdate().getParallelism() : 1;
    Object batch = parallelism == 0 ? "100%" : parallelism;
    boolean surges = spec.getUpdate().getOrder() == UpdateConfig.Order.START_FIRST;
    return Tree.of(
        "type",
        "RollingUpdate",
        "rollingUpdate",
        Tree.of("maxSurge", surges ? batch : 0, "maxUnavailable", surges ? 0 : batch));
  }

  private Tree pod() {
    return placed(
        Tree.of(
            "containers", List.of(container()),
            "terminationGracePeriodSeconds",
                container.hasStopGracePeriod() ? seconds(container.getStopGracePeriod()) : 10,
            // Swarm's managers run tasks.
            "tolerations", List.of(Tree.of("key", Nodes.CONTROL_PLANE, "operator", "Exists"))));
  }

  private Tree container() {
    Resources limits = spec.getTask().getLimits();
    Resources given = spec.getTask().getReservations();
    Resources reserved =
        given.toBuilder()
            .setNanoCpus(capped(given.getNanoCpus(), limits.getNanoCpus()))
            .setMemoryBytes(capped(given.getMemoryBytes(), limits.getMemoryBytes()))
            .build();
    omit(!reserved.equals(given), "the part of a reservation that exceeds its limit");
    Tree result =
        Tree.of(
                "name", name,
                "image", container.getImage().replaceFirst("@.*", ""),
                "command",
                    container.getCommandList().stream().map(ServiceManifest::literal).toList(),
                "args", container.getArgsList().stream().map(ServiceManifest::literal).toList(),
                "workingDir", container.getDir(),
                "env",
                    container.getEnvList().stream()
                        .map(one -> one.split("=", 2))
                        .filter(pair -> pair.length == 2)
                        .map(pair -> Tree.of("name", pair[0], "value", literal(pair[1])))
                        .toList(),
                "ports",
                    spec.getEndpoint().getPortsList().stream()
                        .map(ServiceManifest::port)
                        .distinct()
                        .toList())
            // Without a request, Kubernetes would reserve the limit.
            .with(
                "resources.requests",
                Tree.of(
                    "cpu",
                    millicores(reserved),
                    "memory",
                    Long.toString(reserved.getMemoryBytes())))
            .with("resources.limits.cpu", limits.getNanoCpus() > 0 ? millicores(limits) : null)
            .with(
                "resources.limits.memory",
                limits.getMemoryBytes() > 0 ? Long.toString(limits.getMemoryBytes()) : null);
    return probe()
        .map(probe ->
            result
                .put("readinessProbe", probe.without("initialDelaySeconds"))
                .put("livenessProbe", probe))
        .orElse(result);
  }

  /** Escapes what a kubelet would expand: {@code $(NAME)}, and {@code $$} to {@code $}. */
  private static String literal(String text) {
    return text.replaceAll("\\$(?=[($])", "\\$\\$");
  }

  private static long capped(long reserved, long limit) {
    return limit > 0 ? Math.min(reserved, limit) : reserved;
  }

  private static String millicores(Resources resources) {
    return Math.ceilDiv(resources.getNanoCpus(), 1_000_000) + "m";
  }

  private static Tree port(PortConfig port) {
    boolean onHost =
        port.getPublishMode() == PortConfig.PublishMode.HOST && port.getPublishedPort() > 0;
    return Tree.of("containerPort", port.getTargetPort(), "protocol", port.getProtocol().name())
        .put("hostPort", onHost ? port.getPublishedPort() : null);
  }

  /** Uses Docker's defaults: every 30 s, for up to 30 s, three times. */
  private Optional<Tree> probe() {
    HealthCheck check = container.getHealthCheck();
    List<String> test = check.getTestList();
    if (test.size() < 2) {
      return Optional.empty();
    }
    List<String> words = List.copyOf(test.subList(1, test.size()));
    return Optional.of(
        Tree.of(
            "exec",
                Tree.of(
                    "command",
                    test.getFirst().equals("CMD")
                        ? words
                        : List.of("/bin/sh", "-c", String.join(" ", words))),
            "initialDelaySeconds", seconds(check.getStartPeriod()),
            "periodSeconds", check.getInterval() > 0 ? seconds(check.getInterval()) : 30,
            "timeoutSeconds", check.getTimeout() > 0 ? seconds(check.getTimeout()) : 30,
            "failureThreshold", check.getRetries() > 0 ? check.getRetries() : 3));
  }

  private Tree placed(Tree pod) {
    Placement placement = spec.getTask().getPlacement();
    Tree own = Tree.of("matchLabels", labels);
    List<Tree> required =
        Constraint.parseOrNone(placement).stream()
            .flatMap(one -> requirement(one).stream())
            .toList();
    Tree result =
        pod.put(
            "topologySpreadConstraints",
            placement.getSpreadList().stream()
                .map(key -> labelKey(key.replaceFirst("^(node|engine)\\.labels\\.", "")))
                .distinct()
                .map(key ->
                    Tree.of(
                        "topologyKey",
                        key,
                        "maxSkew",
                        1,
                        "whenUnsatisfiable",
                        "ScheduleAnyway",
                        "labelSelector",
                        own))
                .toList());
    if (!required.isEmpty()) {
      result =
          result.with(
              "affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms",
              List.of(Tree.of("matchExpressions", required)));
    }
    omit(placement.getMaxReplicas() > 1, "the limit of replicas per node");
    return placement.getMaxReplicas() != 1
        ? result
        : result.with(
            "affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution",
            List.of(Tree.of("topologyKey", Nodes.HOSTNAME, "labelSelector", own)));
  }

  private Optional<Tree> requirement(Constraint constraint) {
    String key = constraint.key();
    String value = constraint.value();
    if (key.equalsIgnoreCase("node.role")) {
      return Optional.of(
          Tree.of(
              "key",
              Nodes.CONTROL_PLANE,
              "operator",
              value.equalsIgnoreCase("manager") == constraint.equal() ? "Exists" : "DoesNotExist"));
    } else if (key.equalsIgnoreCase("node.hostname")) {
      key = Nodes.HOSTNAME;
      value = nodeName(value);
    } else if (key.equalsIgnoreCase("node.platform.os")) {
      key = "kubernetes.io/os";
    } else if (key.matches("(?i)(node|engine)\\.labels\\..+")) {
      key = labelKey(key.split("\\.", 3)[2]);
    } else {
      omit(true, "the constraint " + constraint);
      return Optional.empty();
    }
    return Optional.of(
        Tree.of(
            "key",
            key,
            "operator",
            constraint.equal() ? "In" : "NotIn",
            "values",
            List.of(labelValue(value))));
  }
}
