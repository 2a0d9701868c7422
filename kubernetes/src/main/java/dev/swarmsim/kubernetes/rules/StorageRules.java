package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.AttachableDisk;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.SchemaTable;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;

/** The rules of volume claims, volumes and storage classes. */
public final class StorageRules {
  /** The only provisioner: it makes a directory on the node of the first pod that needs one. */
  public static final String PROVISIONER = "swarmsim.dev/local-path";

  public static final String DEFAULT_CLASS = "storageclass.kubernetes.io/is-default-class";

  /** The annotation by which the scheduler asks for a claim's volume on a node. */
  public static final String SELECTED_NODE = "volume.kubernetes.io/selected-node";

  public static final String CLAIM_PROTECTION = "kubernetes.io/pvc-protection";
  public static final String VOLUME_PROTECTION = "kubernetes.io/pv-protection";

  private static final String CHANGED = "status.lastPhaseTransitionTime";

  private StorageRules() {}

  /** Returns a new claim as the API server would store it, with its defaults and its class. */
  public static Tree admitted(Tree claim, ObjectCache objects) {
    String standard =
        objects.all(ApiKind.STORAGE_CLASS).stream()
            .filter(one -> one.annotations().value(DEFAULT_CLASS).equals("true"))
            .map(Tree::name)
            .findFirst()
            .orElse(null);
    return new OfClaim().defaults(claim).withDefault("spec.storageClassName", standard);
  }

  static void checkClaimSpec(Part spec) {
    spec.at("accessModes").required("at least 1 access mode is required");
    spec.ifSet("selector", MetadataRules::checkSelector);
    checkModes(spec.at("accessModes"));
    Part size =
        spec.at("resources").key("storage").showing(spec.at("resources.requests.storage").value());
    size.invalidIf(
        size.required() && size.quantity().amount().signum() <= 0, "must be greater than zero");
    if (!spec.text("storageClassName").isEmpty()) {
      spec.optional("storageClassName", NameRules::subdomain);
    }
    spec.optionalOf("volumeMode", "Block", "Filesystem");
    for (String field : List.of("dataSource", "dataSourceRef")) {
      spec.ifSet(
          field,
          source -> {
            source.at("name").required();
            source.at("kind").required();
            source
                .showing(source.text("kind"))
                .invalidIf(
                    source.text("apiGroup").isEmpty()
                        && !source.at("kind").is("PersistentVolumeClaim"),
                    "must be 'PersistentVolumeClaim' when referencing the default apiGroup");
          });
    }
  }

  private static void checkModes(Part modes) {
    modes
        .items()
        .forEach(mode ->
            modes
                .showing(mode.value())
                .oneOf("ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod"));
    List<String> names = modes.items().stream().map(Part::text).toList();
    modes.forbiddenIf(
        names.contains("ReadWriteOncePod")
            && names.stream().anyMatch(name -> name.matches("ReadOnlyMany|ReadWrite(Many|Once)")),
        "may not use ReadWriteOncePod with other access modes");
  }

  private static void checkCapacity(Part amount) {
    amount
        .showing(amount.quantity().units())
        .invalidIf(amount.text().startsWith("-"), "must be a valid resource quantity");
  }

  static List<String> claimAdvice(Part spec) {
    return ResourceRules.fractionAdvice(spec.at("resources.requests").key("storage"));
  }

  static final class OfClaim implements KindRules {
    @Override
    public Tree defaults(Tree claim) {
      return claim.withDefault("spec.volumeMode", "Filesystem");
    }

    @Override
    public Tree admit(Tree claim, Context context) {
      Tree guarded =
          Owners.withoutFinalizer(withBothSources(claim), CLAIM_PROTECTION)
              .plus(Owners.FINALIZERS, CLAIM_PROTECTION);
      return admitted(guarded, context.objects()).with("status.phase", "Pending");
    }

    @Override
    public Tree admitUpdate(Tree claim, Tree old, Context context) {
      return withBothSources(claim);
    }

    private static Tree withBothSources(Tree claim) {
      return claim
          .withDefault("spec.dataSourceRef", claim.at("spec.dataSource"))
          .withDefault(
              "spec.dataSource",
              claim.has("spec.dataSourceRef.namespace") ? null : claim.at("spec.dataSourceRef"));
    }

    @Override
    public void validate(Part claim, Tree old, Context context) {
      Part spec = claim.at("spec");
      checkClaimSpec(spec);
      if (old.isEmpty()) {
        return;
      }
      Tree before =
          withBothSources(old)
              .tree("spec")
              .withDefault("volumeName", spec.at("volumeName").value())
              .withDefault("storageClassName", spec.at("storageClassName").value());
      if (old.text("status.phase").equals("Bound")) {
        for (String field : List.of("resources.requests.storage", "volumeAttributesClassName")) {
          before = before.with(field, spec.at(field).value());
        }
      }
      spec.forbiddenIf(
          !spec.tree().equals(before),
          "spec is immutable after creation except resources.requests and volumeAttributesClassName"
              + " for bound claims");
      Part size = spec.at("resources.requests.storage");
      Quantity requested = Quantity.parse(size.isSet() ? size.text() : "0");
      size.forbiddenIf(
          requested.compareTo(Quantity.parse(old.text(size.path(), "0"))) < 0
              && requested.compareTo(Quantity.parse(old.text("status.capacity.storage", "0"))) <= 0,
          "field can not be less than status.capacity");
      claim.showing(spec.value()).immutable(old.tree("spec"), "volumeMode");
    }

    /** A claim grows only if its class allows that. */
    @Override
    public void confirm(Tree claim, Tree old, Context context) {
      String size = "spec.resources.requests.storage";
      if (!old.isEmpty()
          && Quantity.parse(claim.text(size)).compareTo(Quantity.parse(old.text(size))) > 0
          && !context
              .objects()
              .find(ApiKind.STORAGE_CLASS, "", old.text("spec.storageClassName"))
              .orElse(Tree.EMPTY)
              .flag("allowVolumeExpansion")) {
        throw ApiError.forbidden(
            ApiKind.CLAIM,
            claim.name(),
            "only dynamically provisioned pvc can be resized and the storageclass that provisions"
                + " the pvc must support resize");
      }
    }

    @Override
    public void validateStatus(Part status, Tree old) {
      status.entries("capacity", (_, amount) -> checkCapacity(amount));
    }

    @Override
    public List<String> advice(Part claim, Tree old) {
      return claimAdvice(claim.at("spec"));
    }

    @Override
    public List<String> warnings(Tree claim) {
      return IgnoredFields.among(
          "spec", claim.tree("spec"), List.of("dataSource", "dataSourceRef"));
    }
  }

  static final class OfVolume implements KindRules {
    @Override
    public Tree defaults(Tree volume) {
      return volume
          .edit("spec.hostPath", path -> path.withDefault("type", ""))
          .withDefault("spec.volumeMode", "Filesystem")
          .withDefault("spec.persistentVolumeReclaimPolicy", "Retain");
    }

    @Override
    public Tree admit(Tree volume, Context context) {
      return Owners.withoutFinalizer(volume, VOLUME_PROTECTION)
          .plus(Owners.FINALIZERS, VOLUME_PROTECTION)
          .with("status.phase", "Pending")
          .with(CHANGED, Times.format(context.nowNanos()));
    }

    @Override
    public Tree admitStatus(Tree volume, Tree old, Context context) {
      return volume.text("status.phase").equals(old.text("status.phase"))
          ? volume.withDefault(CHANGED, old.at(CHANGED))
          : volume.with(CHANGED, Times.format(context.nowNanos()));
    }

    @Override
    public void validate(Part volume, Tree old, Context context) {
      Part spec = volume.at("spec");
      Part capacity = spec.at("capacity");
      spec.at("accessModes").required();
      checkModes(spec.at("accessModes"));
      capacity.required();
      if (!capacity.tree().keys().equals(List.of("storage"))) {
        spec.errors()
            .oneOf(
                capacity.path(),
                capacity.isSet() ? capacity.value() : Tree.Null.NULL,
                List.of("storage"));
      }
      spec.entries(
          "capacity",
          (_, amount) -> {
            checkCapacity(amount);
            amount.invalidIf(amount.quantity().amount().signum() <= 0, "must be greater than zero");
          });
      spec.at("persistentVolumeReclaimPolicy").oneOf("Delete", "Recycle", "Retain");
      if (spec.has("nodeAffinity")
          && spec.at("nodeAffinity.required").required("must specify required node constraints")) {
        PodPlacementRules.checkNodeSelector(spec.at("nodeAffinity.required"));
      }
      VolumeRules.checkSource(SchemaTable.type("PersistentVolumeSpec"), spec);
      spec.at("nodeAffinity")
          .requiredIf(
              spec.has("local") && !spec.has("nodeAffinity"),
              "Local volume requires node affinity");
      spec.optional("storageClassName", NameRules::subdomain);
      spec.at("volumeMode").oneOf("Block", "Filesystem");
      spec.at("persistentvolumesource")
          .forbiddenIf(
              !old.isEmpty() && !source(volume.tree()).equals(source(old)),
              "spec.persistentvolumesource is immutable after creation");
      Part top = volume.showing(spec.value());
      top.immutable(old.tree("spec"), "volumeMode");
      top.at("nodeAffinity")
          .asStruct("VolumeNodeAffinity")
          .invalidIf(
              old.has("spec.nodeAffinity") && volume.changes("spec.nodeAffinity", old),
              "field is immutable, except for updating from beta label to GA");
    }

    /** Returns the fields of the message that the spec embeds. */
    private static Tree source(Tree volume) {
      return volume
          .tree("spec")
          .mapValues((name, value) ->
              SchemaTable.type("PersistentVolumeSpec").field(name).number().contains(".")
                  ? value
                  : null)
          .without("csi.controllerExpandSecretRef");
    }

    @Override
    public List<String> advice(Part volume, Tree old) {
      return PodAdvice.ofVolume(volume.at("spec"));
    }

    @Override
    public List<String> warnings(Tree volume) {
      return volume.has("spec.hostPath")
              || volume.has("spec.local")
              || AttachableDisk.of(volume).isPresent()
          ? List.of()
          : List.of(
              "swarmsim simulates no file server; this volume is a separate directory on each"
                  + " node");
    }
  }

  static final class OfClass implements KindRules {
    @Override
    public Tree defaults(Tree type) {
      return type.withDefault("reclaimPolicy", "Delete")
          .withDefault("volumeBindingMode", "Immediate");
    }

    @Override
    public void validate(Part type, Tree old, Context context) {
      type.at("provisioner").requiredAs(name -> NameRules.qualifiedInAnyCase(name));
      type.at("parameters")
          .showing("")
          .invalidIf(type.at("parameters").key("").isSet(), "field can not be empty.");
      type.at("reclaimPolicy").oneOf("Delete", "Retain");
      type.at("volumeBindingMode").oneOf("Immediate", "WaitForFirstConsumer");
      // Kubernetes takes a term without expressions for a duplicate too.
      var terms = new LinkedHashSet<Tree>(List.of(Tree.EMPTY));
      type.each(
          "allowedTopologies",
          term -> {
            term.each(
                "matchLabelExpressions",
                expression -> {
                  expression.at("values").required();
                  expression.at("key").matches(NameRules::qualified);
                });
            if (!terms.add(term.tree())) {
              term.errors().duplicate(term.at("matchLabelExpressions").path(), "");
            }
          });
      Stream.of("parameters", "provisioner", "reclaimPolicy")
          .forEach(field ->
              type.at(field)
                  .forbiddenIf(
                      !old.isEmpty() && type.changes(field, old),
                      "updates to " + field + " are forbidden."));
      type.immutable(old, "volumeBindingMode");
    }

    @Override
    public List<String> warnings(Tree type) {
      boolean works =
          type.text("provisioner").equals(PROVISIONER)
              && !type.text("volumeBindingMode").equals("Immediate");
      return works || type.text("provisioner").equals("kubernetes.io/no-provisioner")
          ? List.of()
          : List.of(
              "swarmsim provisions volumes only for the provisioner %s with WaitForFirstConsumer"
                  .formatted(PROVISIONER));
    }
  }
}
