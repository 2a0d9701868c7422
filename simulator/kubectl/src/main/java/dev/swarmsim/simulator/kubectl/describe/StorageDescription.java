package dev.swarmsim.simulator.kubectl.describe;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes persistent volumes, their claims and storage classes. */
final class StorageDescription {
  private StorageDescription() {}

  static void volume(Description text) {
    Tree volume = text.object();
    Tree spec = volume.tree("spec");
    text.names()
        .metadata()
        .field("Finalizers", Description.inBrackets(volume.texts("metadata.finalizers")))
        .field("StorageClass", spec.text("storageClassName"))
        .field("Status", phase(text))
        .field(
            "Claim",
            spec.has("claimRef")
                ? spec.text("claimRef.namespace") + "/" + spec.text("claimRef.name")
                : "")
        .field("Reclaim Policy", spec.text("persistentVolumeReclaimPolicy"))
        .field("Access Modes", modes(spec))
        .optional("VolumeMode", "spec.volumeMode")
        .field("Capacity", spec.text("capacity.storage"));
    List<Tree> terms = spec.trees("nodeAffinity.required.nodeSelectorTerms");
    text.field("Node Affinity", terms.isEmpty() ? Description.NONE : "");
    if (!terms.isEmpty()) {
      text.field(1, "Required Terms", "");
    }
    for (int i = 0; i < terms.size(); i++) {
      List<String> tests =
          terms.get(i).trees("matchExpressions").stream()
              .map(one ->
                  one.text("key")
                      + " "
                      + one.text("operator").toLowerCase(Locale.ROOT)
                      + (one.has("values") ? " " + one.texts("values") : ""))
              .toList();
      text.list("    Term " + i, tests);
    }
    text.field("Message", volume.text("status.message")).line(0, "Source:");
    source(text, spec);
    text.events();
  }

  private static void source(Description text, Tree spec) {
    if (spec.has("hostPath")) {
      PodDescription.volume(text, "hostPath", spec.tree("hostPath"));
    } else if (spec.has("local")) {
      text.field(2, "Type", "LocalVolume (a persistent volume backed by local storage on a node)")
          .field(2, "Path", spec.text("local.path"));
    } else if (spec.has("nfs")) {
      text.field(2, "Type", "NFS (an NFS mount that lasts the lifetime of a pod)")
          .field(2, "Server", spec.text("nfs.server"))
          .field(2, "Path", spec.text("nfs.path"))
          .field(2, "ReadOnly", spec.flag("nfs.readOnly"));
    } else if (spec.has("csi")) {
      text.field(2, "Type", "CSI (a Container Storage Interface (CSI) volume source)")
          .field(2, "Driver", spec.text("csi.driver"))
          .field(2, "FSType", spec.text("csi.fsType"))
          .field(2, "VolumeHandle", spec.text("csi.volumeHandle"))
          .field(2, "ReadOnly", spec.flag("csi.readOnly"))
          .labels("    VolumeAttributes", spec.tree("csi.volumeAttributes"));
    } else {
      spec.keys().stream()
          .filter(key ->
              spec.get(key) instanceof Tree && !key.matches("capacity|claimRef|nodeAffinity"))
          .forEach(type -> text.field(2, "Type", type));
    }
  }

  static void claim(Description text) {
    Tree claim = text.object();
    List<String> users =
        text.related(ApiKind.POD)
            .filter(pod ->
                pod.namespace().equals(claim.namespace())
                    && Pods.claims(pod).contains(claim.name()))
            .map(Tree::name)
            .toList();
    text.names()
        .field("StorageClass", claim.text("spec.storageClassName"))
        .field("Status", phase(text))
        .field("Volume", claim.text("spec.volumeName"))
        .metadata()
        .field("Finalizers", Description.inBrackets(claim.texts("metadata.finalizers")))
        .field("Capacity", claim.text("status.capacity.storage"))
        .field("Access Modes", modes(claim.tree("status")))
        .optional("VolumeMode", "spec.volumeMode")
        .list("Used By", users)
        .events();
  }

  static void storageClass(Description text) {
    Tree object = text.object();
    boolean isDefault =
        object.annotations().value("storageclass.kubernetes.io/is-default-class").equals("true");
    text.names()
        .field("IsDefaultClass", isDefault ? "Yes" : "No")
        .field("Annotations", Description.pairs(object.annotations()))
        .field("Provisioner", object.text("provisioner"))
        .field("Parameters", Description.pairs(object.tree("parameters")))
        .field(
            "AllowVolumeExpansion",
            !object.has("allowVolumeExpansion")
                ? "<unset>"
                : object.flag("allowVolumeExpansion") ? "True" : "False")
        .heading(0, "MountOptions", !object.has("mountOptions"));
    object.texts("mountOptions").forEach(option -> text.line(1, option));
    text.optional("ReclaimPolicy", "reclaimPolicy")
        .optional("VolumeBindingMode", "volumeBindingMode")
        .events();
  }

  private static String phase(Description text) {
    Tree object = text.object();
    return object.isDeleting()
        ? "Terminating (lasts " + text.age(object.text("metadata.deletionTimestamp")) + ")"
        : object.text("status.phase");
  }

  /** Returns the access modes by their initials, such as {@code RWO}. */
  private static String modes(Tree holder) {
    return Stream.of("ReadWriteOnce", "ReadOnlyMany", "ReadWriteMany", "ReadWriteOncePod")
        .filter(holder.texts("accessModes")::contains)
        .map(mode -> mode.replace("Many", "X").replaceAll("[a-z]", ""))
        .collect(Collectors.joining(","));
  }
}
