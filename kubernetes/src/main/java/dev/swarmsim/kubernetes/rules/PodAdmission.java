package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Names;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The rules of a pod, with the admission of its service account, priority and tolerations. */
public final class PodAdmission implements KindRules {
  /** The config map with the cluster's certificate, which each namespace has. */
  public static final String ROOT_CA = "kube-root-ca.crt";

  /** A typo in the replicas would otherwise fill the heap with pods that no node can take. */
  private static final int MAX_UNPLACED = 5000;

  private static final int PODS_PER_NODE = 110;
  private static final String TOKEN_PATH = "/var/run/secrets/kubernetes.io/serviceaccount";
  private static final Tree TOKEN_VOLUME =
      Tree.of(
          "defaultMode",
          420,
          "sources",
          List.of(
              Tree.of("serviceAccountToken", Tree.of("expirationSeconds", 3607, "path", "token")),
              Tree.of(
                  "configMap",
                  Tree.of(
                      "name",
                      ROOT_CA,
                      "items",
                      List.of(Tree.of("key", "ca.crt", "path", "ca.crt")))),
              Tree.of(
                  "downwardAPI",
                  Tree.of(
                      "items",
                      List.of(
                          Tree.of(
                              "path",
                              "namespace",
                              "fieldRef",
                              Tree.of("apiVersion", "v1", "fieldPath", "metadata.namespace")))))));
  private static final List<Tree> TOLERATIONS =
      Stream.of(Nodes.NOT_READY, Nodes.UNREACHABLE)
          .map(key ->
              Nodes.taint(key, "NoExecute").put("operator", "Exists").put("tolerationSeconds", 300))
          .toList();

  PodAdmission() {}

  @Override
  public Tree defaults(Tree pod) {
    Tree spec = PodDefaults.ofSpec(pod.tree("spec")).withDefault("enableServiceLinks", true);
    UnaryOperator<Tree> complete =
        container ->
            container
                .edit(
                    "resources",
                    resources ->
                        resources.has("limits")
                            ? resources.put(
                                "requests",
                                resources.tree("limits").putAll(resources.tree("requests")))
                            : resources)
                .edit(
                    "ports",
                    port ->
                        spec.flag("hostNetwork")
                            ? port.withDefault("hostPort", port.get("containerPort"))
                            : port);
    Tree timed =
        spec.number("terminationGracePeriodSeconds") < 0
            ? spec.put("terminationGracePeriodSeconds", 1)
            : spec;
    return pod.put("spec", timed.edit("containers", complete).edit("initContainers", complete));
  }

  @Override
  public Tree admit(Tree given, Context context) {
    int limit = MAX_UNPLACED + PODS_PER_NODE * context.objects().unsorted(ApiKind.NODE).size();
    if (context.objects().unsorted(ApiKind.POD).size() + context.unstoredPods() >= limit) {
      throw forbidden(
          given, "swarmsim holds at most %d pods in a cluster of this size".formatted(limit));
    }
    Tree pod = withPriority(Pods.isMirror(given) ? given : withAccount(given, context), context);
    pod =
        withAppArmor(withLabelKeys(RuntimeClasses.applied(withTolerations(pod), context)))
            .put("status", Tree.of("phase", "Pending", "qosClass", qualityOfService(pod)));
    return pod.has("spec.schedulingGates")
        ? Conditions.set(
            pod,
            Conditions.of(
                "PodScheduled",
                false,
                "SchedulingGated",
                "Scheduling is blocked due to non-empty scheduling gates"),
            context.nowNanos())
        : pod;
  }

  /**
   * Adds the values that a new pod has for each {@code matchLabelKeys} to the selector beside it.
   */
  private static Tree withLabelKeys(Tree pod) {
    UnaryOperator<Tree> narrow =
        term ->
            narrowed(
                narrowed(term, "matchLabelKeys", "In", pod.labels()),
                "mismatchLabelKeys",
                "NotIn",
                pod.labels());
    Tree result = pod.edit("spec.topologySpreadConstraints", narrow);
    for (String way : List.of("spec.affinity.podAffinity", "spec.affinity.podAntiAffinity")) {
      result =
          result.edit(
              way,
              terms ->
                  terms
                      .edit(PodPlacementRules.REQUIRED, narrow)
                      .edit(
                          "preferredDuringSchedulingIgnoredDuringExecution",
                          one -> one.edit("podAffinityTerm", narrow)));
    }
    return result;
  }

  private static Tree narrowed(Tree given, String keys, String operator, Tree labels) {
    Tree term = given;
    for (String key : given.texts(keys)) {
      if (labels.get(key) != null && term.has("labelSelector")) {
        term =
            term.plus(
                "labelSelector.matchExpressions",
                Tree.of("key", key, "operator", operator, "values", List.of(labels.get(key))));
      }
    }
    return term;
  }

  /** Copies each container's deprecated annotation for AppArmor to its field. */
  private static Tree withAppArmor(Tree pod) {
    String field = "securityContext.appArmorProfile";
    UnaryOperator<Tree> complete =
        container -> {
          Tree profile = SecurityRules.annotatedAppArmor(pod, container);
          return profile.isEmpty() || profile.equals(pod.tree("spec").tree(field))
              ? container
              : container.withDefault(field, profile);
        };
    return pod.annotations().isEmpty()
        ? pod
        : pod.edit("spec.containers", complete).edit("spec.initContainers", complete);
  }

  private static Tree withTolerations(Tree given) {
    Tree pod = given;
    for (Tree toleration : TOLERATIONS) {
      if (Nodes.toleration(pod.tree("spec"), toleration).isEmpty()) {
        pod = pod.plus("spec.tolerations", toleration);
      }
    }
    return pod;
  }

  private static Tree withAccount(Tree given, Context context) {
    String name = given.text("spec.serviceAccountName", "default");
    Tree account =
        context
            .objects()
            .find(ApiKind.SERVICE_ACCOUNT, given.namespace(), name)
            .orElseThrow(() ->
                forbidden(
                    given,
                    "error looking up service account %s/%s: serviceaccount \"%2$s\" not found"
                        .formatted(given.namespace(), name)));
    Tree pod =
        given
            .with("spec.serviceAccountName", name)
            .with("spec.serviceAccount", name)
            .withDefault("spec.imagePullSecrets", account.get("imagePullSecrets"));
    boolean mounts =
        pod.has("spec.automountServiceAccountToken")
            ? pod.flag("spec.automountServiceAccountToken")
            : !account.isOff("automountServiceAccountToken");
    String volume = Names.generate("kube-api-access-", context.random());
    UnaryOperator<Tree> mount =
        container ->
            container.trees("volumeMounts").stream()
                    .anyMatch(one -> one.text("mountPath").equals(TOKEN_PATH))
                ? container
                : container.plus(
                    "volumeMounts",
                    Tree.of("name", volume, "readOnly", true, "mountPath", TOKEN_PATH));
    Tree mounted =
        mounts ? pod.edit("spec.containers", mount).edit("spec.initContainers", mount) : pod;
    return mounted.equals(pod)
        ? pod
        : mounted.plus("spec.volumes", Tree.of("name", volume, "projected", TOKEN_VOLUME));
  }

  private static Tree withPriority(Tree pod, Context context) {
    ObjectCache objects = context.objects();
    String name = pod.text("spec.priorityClassName");
    Tree found =
        name.isEmpty()
            ? objects.all(ApiKind.PRIORITY_CLASS).stream()
                .filter(one -> one.flag("globalDefault"))
                .findFirst()
                .orElse(Tree.EMPTY)
            : objects
                .find(ApiKind.PRIORITY_CLASS, "", name)
                .orElseThrow(
                    () -> forbidden(pod, "no PriorityClass with name " + name + " was found"));
    long priority = found.number("value");
    if (pod.number("spec.priority", priority) != priority) {
      throw forbidden(
          pod,
          "the integer value of priority (%d) must not be provided in pod spec; priority admission controller computed %d from the given PriorityClass name"
              .formatted(pod.number("spec.priority"), priority));
    }
    String policy = found.text("preemptionPolicy", "PreemptLowerPriority");
    if (!pod.text("spec.preemptionPolicy", policy).equals(policy) && !context.acknowledged()) {
      throw forbidden(
          pod,
          "the string value of PreemptionPolicy (%s) must not be provided in pod spec; priority admission controller computed %s from the given PriorityClass name"
              .formatted(pod.text("spec.preemptionPolicy"), policy));
    }
    return pod.with("spec.priority", priority)
        .with("spec.priorityClassName", found.at("metadata.name"))
        .with("spec.preemptionPolicy", policy);
  }

  static ApiError forbidden(Tree pod, String cause) {
    return ApiError.forbidden(ApiKind.POD, pod.text("metadata.generateName", pod.name()), cause);
  }

  private static String qualityOfService(Tree pod) {
    boolean any = false;
    boolean guaranteed = true;
    for (Tree container : Pods.allContainers(pod)) {
      for (String name : List.of("cpu", "memory")) {
        Quantity request = Quantity.parse(container.tree("resources.requests").value(name));
        Quantity limit = Quantity.parse(container.tree("resources.limits").value(name));
        any |= request.amount().signum() > 0 || limit.amount().signum() > 0;
        guaranteed &= limit.amount().signum() > 0 && request.compareTo(limit) == 0;
      }
    }
    return !any ? "BestEffort" : guaranteed ? "Guaranteed" : "Burstable";
  }

  @Override
  public Tree admitUpdate(Tree pod, Tree old, Context context) {
    return (Tree.same(pod.get("spec"), old.get("spec")) ? pod : withTolerations(pod))
        .withDefault("spec.priority", old.at("spec.priority"))
        .withDefault("spec.preemptionPolicy", old.at("spec.preemptionPolicy"));
  }

  /** Keeps the class of service. Of two addresses that disagree, the single one counts. */
  @Override
  public Tree admitStatus(Tree given, Tree old, Context context) {
    Tree pod = given.withDefault("status.qosClass", old.at("status.qosClass"));
    String listed =
        pod.trees("status.podIPs").isEmpty()
            ? ""
            : pod.trees("status.podIPs").getFirst().text("ip");
    String address = pod.text("status.podIP", listed);
    return address.isEmpty()
        ? pod
        : address.equals(listed)
            ? pod.with("status.podIP", address)
            : pod.with("status.podIPs", List.of(Tree.of("ip", address)));
  }

  @Override
  public void validate(Part pod, Tree old, Context context) {
    PodRules.check(pod, old);
  }

  @Override
  public void validateStatus(Part status, Tree old) {
    PodRules.checkStatus(status, old);
  }

  @Override
  public void confirm(Tree pod, Tree old, Context context) {
    if (old.isEmpty()) {
      RuntimeClasses.confirm(pod, context);
    }
  }

  @Override
  public List<String> advice(Part pod, Tree old) {
    return old.isEmpty()
        ? Stream.concat(
                MetadataRules.hostNameAdvice(pod, old, "the Pod's hostname").stream(),
                PodAdvice.of(pod.at("spec")).stream())
            .toList()
        : List.of();
  }

  @Override
  public List<String> warnings(Tree pod) {
    return IgnoredFields.ofPod("spec", pod.tree("spec"));
  }

  @Override
  public List<String> generationFields() {
    return List.of("spec");
  }
}
