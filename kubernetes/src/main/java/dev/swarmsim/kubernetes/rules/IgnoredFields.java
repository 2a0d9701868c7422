package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.api.FieldErrors;
import dev.swarmsim.kubernetes.object.AttachableDisk;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.security.PodStandards;
import java.util.ArrayList;
import java.util.List;

/**
 * Warns of fields that the simulation ignores, if a real cluster would show something else because
 * of them. A field that only isolates or restricts a program, such as its capabilities, gets no
 * warning: programs are assumed to work.
 */
final class IgnoredFields {
  private static final List<String> VOLUMES =
      List.of(
          "name",
          "emptyDir",
          "hostPath",
          "configMap",
          "secret",
          "downwardAPI",
          "projected",
          "persistentVolumeClaim");

  private IgnoredFields() {}

  /** Returns the warnings about the spec of a pod or a template. */
  static List<String> ofPod(String path, Tree tree) {
    var warnings =
        new ArrayList<>(
            among(
                path,
                tree,
                List.of(
                    "dnsConfig.nameservers",
                    "dnsConfig.searches",
                    "resources.limits",
                    "setHostnameAsFQDN")));
    if (tree.text("os.name").equals("windows")) {
      warnings.add(
          path + ".os: swarmsim runs this pod on any node, but a real Linux node rejects it");
    }
    Part spec = Part.of(Tree.EMPTY.with(path, tree), new FieldErrors()).at(path);
    ofSecurity(spec.at("securityContext"), warnings);
    for (String list : List.of("initContainers", "containers")) {
      spec.each(
          list,
          container -> {
            warnings.addAll(
                among(container.path(), container.tree(), List.of("volumeDevices", "stdinOnce")));
            ofSecurity(container.at("securityContext"), warnings);
          });
    }
    spec.each(
        "containers",
        container ->
            warnings.addAll(among(container.path(), container.tree(), List.of("restartPolicy"))));
    spec.each("volumes", volume -> ofVolume(volume, warnings));
    return warnings;
  }

  /** These settings keep a pod from starting unless its node is prepared for them. */
  private static void ofSecurity(Part context, List<String> warnings) {
    for (String profile : List.of("seccompProfile", "appArmorProfile")) {
      context.ifSet(
          profile + ".localhostProfile",
          file ->
              warnings.add(file.path() + ": swarmsim assumes that every node has this profile"));
    }
    context.each(
        "sysctls",
        sysctl -> {
          if (!PodStandards.isSafeSysctl(sysctl.text("name").replace('/', '.'))) {
            warnings.add(
                sysctl.path()
                    + ": swarmsim assumes that every kubelet allows this unsafe sysctl; by default,"
                    + " a real one rejects the pod");
          }
        });
  }

  /** {@link AbsentPart} has the warnings for ephemeral volumes and for disks. */
  private static void ofVolume(Part volume, List<String> warnings) {
    if (!volume.has("ephemeral") && !AttachableDisk.isBuiltIn(volume.tree())) {
      volume.tree().keys().stream()
          .filter(source -> !VOLUMES.contains(source))
          .forEach(source ->
              warnings.add(
                  volume.at(source).path()
                      + ": swarmsim does not simulate this type of volume, and mounts an empty"
                      + " directory"));
    }
  }

  /** Returns a warning for each of some fields that is set. */
  static List<String> among(String path, Tree tree, List<String> fields) {
    return fields.stream()
        .filter(
            field -> tree.has(field) && !tree.isOff(field) && !tree.at(field).equals(Tree.EMPTY))
        .map(field -> path + "." + field + ": swarmsim stores this field, but it has no effect")
        .toList();
  }
}
