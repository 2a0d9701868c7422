package dev.swarmsim.kubernetes.kubelet;

import dev.swarmsim.kubernetes.access.Tokens;
import dev.swarmsim.kubernetes.object.AttachableDisk;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The volumes of a pod as directories of its node. */
record PodVolumes(PodEnvironment environment) {
  private Tree pod() {
    return environment.pod();
  }

  private PodInputs inputs() {
    return environment.inputs();
  }

  private static boolean isGenerated(Tree volume) {
    return volume.has("configMap")
        || volume.has("secret")
        || volume.has("downwardAPI")
        || volume.has("projected");
  }

  /**
   * Writes or updates the files of all volumes, and returns the errors of those that cannot be
   * mounted.
   */
  List<String> setUp() {
    var errors = new ArrayList<String>();
    for (Tree volume : pod().trees("spec.volumes")) {
      try {
        String directory = directory(volume);
        if (isGenerated(volume)) {
          var files = new TreeMap<String, String>();
          (volume.has("projected") ? volume.trees("projected.sources") : List.of(volume))
              .forEach(source -> addFiles(source, files));
          environment.context().runtime().writeFiles(directory, files);
        }
      } catch (PodInputs.Missing missing) {
        errors.add(
            "MountVolume.SetUp failed for volume \"%s\" : %s"
                .formatted(volume.text("name"), missing.getMessage()));
      }
    }
    return errors;
  }

  private String directory(Tree volume) {
    if (volume.has("persistentVolumeClaim")) {
      Tree claim =
          inputs().get(ApiKind.CLAIM, volume.text("persistentVolumeClaim.claimName"), false);
      Tree stored = inputs().get(ApiKind.VOLUME, claim.text("spec.volumeName"), false);
      return AttachableDisk.of(stored)
          .map(environment.context().runtime()::mount)
          .orElseGet(() ->
              stored.text(
                  "spec.hostPath.path",
                  stored.text("spec.local.path", "/var/local-path/" + stored.name())));
    }
    return volume.text(
        "hostPath.path", PodRuntime.directory(pod().uid()) + "/volumes/" + volume.text("name"));
  }

  private void addFiles(Tree source, SortedMap<String, String> files) {
    source
        .trees("downwardAPI.items")
        .forEach(item ->
            files.put(item.text("path"), PodInputs.encode(environment.downward(item, Tree.EMPTY))));
    if (source.has("serviceAccountToken")) {
      files.put(
          source.text("serviceAccountToken.path"),
          PodInputs.encode(
              Tokens.boundTo(
                  pod(),
                  pod().text("spec.serviceAccountName"),
                  Stream.of(source.text("serviceAccountToken.audience"))
                      .filter(audience -> !audience.isEmpty())
                      .toList())));
    } else if (source.has("configMap") || source.has("secret")) {
      Tree reference = source.tree(source.has("secret") ? "secret" : "configMap");
      Tree data =
          inputs()
              .bytes(
                  source.has("secret") ? ApiKind.SECRET : ApiKind.CONFIG_MAP,
                  reference.text("secretName", reference.text("name")),
                  reference.flag("optional"));
      if (!reference.has("items")) {
        data.keys().forEach(key -> files.put(key, data.value(key)));
      }
      for (Tree item : reference.trees("items")) {
        if (data.get(item.text("key")) instanceof String content) {
          files.put(item.text("path"), content);
        } else if (!reference.flag("optional")) {
          throw new PodInputs.Missing(
              (source.has("secret")
                      ? "references non-existent secret key: "
                      : "configmap references non-existent config key: ")
                  + item.text("key"));
        }
      }
    }
  }

  List<PodRuntime.VolumeMount> mounts(Tree container, Map<String, String> variables) {
    return container.trees("volumeMounts").stream()
        .map(mount -> {
          Tree volume =
              pod().trees("spec.volumes").stream()
                  .filter(one -> one.text("name").equals(mount.text("name")))
                  .findFirst()
                  .orElseThrow();
          String part =
              mount.text("subPath", PodEnvironment.expand(mount.text("subPathExpr"), variables));
          return new PodRuntime.VolumeMount(
              directory(volume) + (part.isEmpty() ? "" : "/" + part),
              mount.text("mountPath"),
              mount.flag("readOnly")
                  || isGenerated(volume)
                  || volume.flag("persistentVolumeClaim.readOnly"));
        })
        .toList();
  }
}
