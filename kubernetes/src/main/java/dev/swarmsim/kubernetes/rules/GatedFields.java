package dev.swarmsim.kubernetes.rules;

import static java.util.Map.entry;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.SchemaField;
import dev.swarmsim.kubernetes.schema.SchemaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Drops the fields whose feature gates are off in a default cluster of 1.34, as its API server
 * does.
 *
 * <p>That server keeps some gated fields, such as the tolerations of a device request. {@code
 * GatedFieldsTest} has its responses.
 */
public final class GatedFields {
  private static final Map<String, List<String>> BY_TYPE =
      Map.ofEntries(
          entry("PodSpec", List.of("hostnameOverride")),
          entry("Container", List.of("restartPolicyRules")),
          entry("Lifecycle", List.of("stopSignal")),
          entry("EnvVarSource", List.of("fileKeyRef")),
          entry("VolumeProjection", List.of("clusterTrustBundle", "podCertificate")),
          entry("PodStatus", List.of("extendedResourceClaimStatus")),
          entry("ContainerStatus", List.of("allocatedResourcesStatus")),
          entry("RollingUpdateStatefulSetStrategy", List.of("maxUnavailable")),
          entry("HPAScalingRules", List.of("tolerance")),
          entry("DeploymentStatus", List.of("terminatingReplicas")),
          entry("ReplicaSetStatus", List.of("terminatingReplicas")),
          entry("LeaseSpec", List.of("strategy", "preferredHolder")),
          entry("CSIDriverSpec", List.of("nodeAllocatableUpdatePeriodSeconds")),
          entry("VolumeError", List.of("errorCode")),
          entry("DeviceClassSpec", List.of("extendedResourceName")),
          entry("ResourceSliceSpec", List.of("perDeviceNodeSelection", "sharedCounters")),
          entry(
              "Device",
              List.of(
                  "allNodes",
                  "allowMultipleAllocations",
                  "bindingConditions",
                  "bindingFailureConditions",
                  "bindsToNode",
                  "consumesCounters",
                  "nodeName",
                  "nodeSelector",
                  "taints")),
          entry("DeviceCapacity", List.of("requestPolicy")),
          entry("ExactDeviceRequest", List.of("capacity")),
          entry("DeviceSubRequest", List.of("capacity")),
          entry("AllocationResult", List.of("allocationTimestamp")),
          entry(
              "DeviceRequestAllocationResult",
              List.of(
                  "bindingConditions", "bindingFailureConditions", "consumedCapacity", "shareID")),
          entry("AllocatedDeviceStatus", List.of("shareID")));

  /** Is called with the description of each gated part that is found; true drops the part. */
  private final Predicate<String> drops;

  private GatedFields(Predicate<String> drops) {
    this.drops = drops;
  }

  /**
   * Returns an object without its gated fields. Kubernetes is silent about that, and we add a
   * warning.
   *
   * @param old the stored version, or empty. A field that it has is kept, as in Kubernetes; an
   *     imported cluster may have had the gate on
   */
  public static Tree dropped(ApiKind kind, Tree object, Tree old, Consumer<String> warnings) {
    Predicate<String> drops =
        part -> {
          boolean inUse = partsOf(kind, old).contains(part);
          warnings.accept(
              inUse
                  ? "swarmsim keeps %s, which the stored object has too, but does not simulate it"
                      .formatted(part)
                  : "swarmsim drops %s, as Kubernetes 1.34 does while its feature gate is off"
                      .formatted(part));
          return !inUse;
        };
    return new GatedFields(drops).ofObject(kind, object);
  }

  private static List<String> partsOf(ApiKind kind, Tree object) {
    var parts = new ArrayList<String>();
    var _ = new GatedFields(parts::add).ofObject(kind, object);
    return parts;
  }

  private Tree ofObject(ApiKind kind, Tree given) {
    Tree object = ofTree(kind.type(), given);
    // The template of a claim keeps this reference.
    if (kind == ApiKind.CLAIM
        && !object.text("spec.dataSourceRef.namespace").isEmpty()
        && drops.test("a dataSourceRef with a namespace")) {
      return object.without("spec.dataSourceRef");
    }
    return object;
  }

  private Tree ofTree(SchemaType type, Tree given) {
    Tree tree = type.name().equals("PodSpec") ? ofRestartPolicies(ofImageVolumes(given)) : given;
    return tree.mapValues((name, _) -> ofField(type, tree, name));
  }

  /** Returns the new value of a field, or null to remove it. */
  private Object ofField(SchemaType type, Tree tree, String name) {
    if (BY_TYPE.getOrDefault(type.name(), List.of()).contains(name)
        && drops.test("the field %s of %s".formatted(name, type.name()))) {
      return null;
    }
    SchemaField field = type.field(name);
    if (field == null || field.type() == null) {
      return tree.get(name);
    }
    if (field.arity() == SchemaField.Arity.MAP) {
      return tree.tree(name)
          .mapValues((_, item) -> item instanceof Tree inner ? ofTree(field.type(), inner) : item);
    }
    Object value = tree.edit(name, inner -> ofTree(field.type(), inner)).get(name);
    boolean emptied = Tree.EMPTY.equals(value) && !value.equals(tree.get(name));
    return emptied && name.equals("lifecycle") ? null : value;
  }

  /** Drops whole volumes, and their mounts. */
  private Tree ofImageVolumes(Tree spec) {
    var names = new TreeSet<String>();
    for (Tree volume : spec.trees("volumes")) {
      if (volume.has("image")) {
        names.add(volume.text("name"));
      }
    }
    if (names.isEmpty() || !drops.test("each volume of the type image with its mounts")) {
      return spec;
    }
    Predicate<Tree> mountsOne = mount -> names.contains(mount.text("name"));
    return withoutItems(spec, "volumes", volume -> volume.has("image"))
        .edit("initContainers", container -> withoutItems(container, "volumeMounts", mountsOne))
        .edit("containers", container -> withoutItems(container, "volumeMounts", mountsOne));
  }

  private static Tree withoutItems(Tree holder, String list, Predicate<Tree> removed) {
    List<Tree> left = holder.trees(list).stream().filter(removed.negate()).toList();
    return holder.put(list, left.isEmpty() ? null : left);
  }

  private Tree ofRestartPolicies(Tree spec) {
    return spec.edit("initContainers", init -> Pods.isSidecar(init) ? init : ofRestartPolicy(init))
        .edit("containers", this::ofRestartPolicy);
  }

  private Tree ofRestartPolicy(Tree container) {
    return container.has("restartPolicy")
            && drops.test("the restartPolicy of a container that is no sidecar")
        ? container.without("restartPolicy")
        : container;
  }
}
