package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.SchemaTable;
import dev.swarmsim.kubernetes.schema.SchemaType;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** Validates the volumes of a pod, and the source of a persistent volume. */
final class VolumeRules {
  /** Of several sources, Kubernetes checks the first in this order and forbids the others. */
  private static final List<String> ORDER =
      List.of(
          "emptyDir",
          "hostPath",
          "secret",
          "nfs",
          "persistentVolumeClaim",
          "downwardAPI",
          "configMap",
          "projected",
          "local",
          "csi",
          "ephemeral");

  private VolumeRules() {}

  /**
   * Returns the valid volumes by their names. Containers cannot mount the others.
   *
   * @param podName empty in a template
   */
  static Map<String, Tree> check(Part spec, String podName) {
    var valid = new TreeMap<String, Tree>();
    spec.each(
        "volumes",
        volume -> {
          int before = spec.errors().count();
          Part name = volume.at("name");
          checkSource(SchemaTable.type("Volume"), volume);
          if (volume.has("ephemeral") && name.isSet() && !podName.isEmpty()) {
            String claim = podName + "-" + name.text();
            NameRules.subdomain(claim)
                .forEach(problem -> name.invalid("PVC name \"" + claim + "\": " + problem));
          }
          name.requiredAs(NameRules::label);
          if (valid.containsKey(name.text())) {
            spec.errors().duplicate(name.path(), name.text());
          } else if (spec.errors().count() == before) {
            valid.put(name.text(), volume.tree());
          }
        });
    return valid;
  }

  /** Checks that a volume, or the spec of a persistent one, has one valid source. */
  static void checkSource(SchemaType type, Part volume) {
    List<String> sources =
        volume.tree().keys().stream()
            .filter(key ->
                type.field(key).number().contains(".") && volume.tree().get(key) instanceof Tree)
            .sorted(
                Comparator.comparingInt(
                    key -> ORDER.contains(key) ? ORDER.indexOf(key) : ORDER.size()))
            .toList();
    volume.requiredIf(sources.isEmpty(), "must specify a volume type");
    for (String name : sources) {
      if (name.equals(sources.getFirst())) {
        checkSource(name, type.field(name).type(), volume.at(name));
      } else {
        // Kubernetes' message has this typo.
        volume
            .at(name.replace("downwardAPI", "downwarAPI"))
            .forbiddenIf(true, "may not specify more than 1 volume type");
      }
    }
  }

  private static void checkSource(String name, SchemaType type, Part source) {
    switch (name) {
      case "emptyDir" ->
          source
              .at("sizeLimit")
              .forbiddenIf(
                  source.text("sizeLimit").startsWith("-"),
                  "SizeLimit field must be a valid resource quantity");
      case "hostPath", "local" -> {
        if (source.at("path").required()) {
          source.at("path").matches(NameRules::withoutBacksteps);
          source.optionalOf(
              "type",
              "",
              "BlockDevice",
              "CharDevice",
              "Directory",
              "DirectoryOrCreate",
              "File",
              "FileOrCreate",
              "Socket");
        }
      }
      case "secret", "configMap" -> {
        source.at(name.equals("secret") ? "secretName" : "name").required();
        checkMode(source, "defaultMode");
        source.each("items", VolumeRules::checkItem);
      }
      case "nfs" -> {
        source.at("server").required();
        source.at("path").required();
        source
            .at("path")
            .asText()
            .invalidIf(!source.text("path").startsWith("/"), "must be an absolute path");
      }
      case "downwardAPI" -> {
        checkMode(source, "defaultMode");
        source.each("items", item -> checkDownward(source.showing(item.value())));
      }
      case "projected" -> checkProjected(source);
      case "csi" -> checkDriver(type, source);
      case "ephemeral" -> {
        if (source.at("volumeClaimTemplate").required()) {
          checkClaimTemplate(source.at("volumeClaimTemplate"));
        }
      }
      default -> SchemaRules.check(type, source);
    }
  }

  private static void checkMode(Part holder, String field) {
    holder
        .at(field)
        .invalidIf(
            holder.number(field) < 0 || holder.number(field) > 511,
            "must be a number between 0 and 0777 (octal), both inclusive");
  }

  private static void checkItem(Part item) {
    item.at("key").required();
    item.at("path").requiredAs(NameRules::filePath);
    checkMode(item, "mode");
  }

  private static void checkDownward(Part file) {
    file.at("path").requiredAs(NameRules::filePath);
    if (file.has("fieldRef")) {
      DownwardRules.checkField(file.at("fieldRef"), true);
      file.showing("resource")
          .invalidIf(
              file.has("resourceFieldRef"),
              "fieldRef and resourceFieldRef can not be specified simultaneously");
    } else if (file.has("resourceFieldRef")) {
      DownwardRules.checkResource(file.at("resourceFieldRef"), true);
    } else {
      file.requiredIf(true, "one of fieldRef and resourceFieldRef is required");
    }
    checkMode(file, "mode");
  }

  private static void checkProjected(Part projected) {
    checkMode(projected, "defaultMode");
    var paths = new TreeSet<String>();
    BiConsumer<Part, String> once =
        (item, shown) ->
            projected
                .showing(shown)
                .invalidIf(
                    item.has("path") && !paths.add(item.text("path")),
                    "conflicting duplicate paths");
    projected.each(
        "sources",
        source -> {
          for (String kind : List.of("secret", "configMap")) {
            source.ifSet(
                kind,
                data -> {
                  data.at("name").required();
                  data.each(
                      "items",
                      item -> {
                        checkItem(item);
                        once.accept(item, data.text("name"));
                      });
                });
          }
          source.each(
              "downwardAPI.items",
              item -> {
                checkDownward(source.at("downwardAPI").showing(item.value()));
                once.accept(item, item.text("path"));
              });
          source.ifSet(
              "serviceAccountToken",
              token -> {
                Part seconds = token.at("expirationSeconds");
                seconds.invalidIf(
                    seconds.number() < 600, "may not specify a duration less than 10 minutes");
                seconds.invalidIf(
                    seconds.number() > 1L << 32,
                    "may not specify a duration larger than 2^32 seconds");
                projected.at("path").showing(token.text("path")).requiredAs(NameRules::filePath);
              });
          source.forbiddenIf(
              source.tree().size() > 1, "may not specify more than 1 volume type per source");
        });
  }

  private static void checkDriver(SchemaType type, Part source) {
    Part driver = source.at("driver");
    driver.required();
    if (driver.text().length() > 63) {
      source.errors().tooLong(driver.path(), 63);
    }
    driver.matches(name -> NameRules.subdomain(name.toLowerCase(Locale.ROOT)));
    if (type.field("volumeHandle") != null) {
      source.at("volumeHandle").required();
      for (String use :
          List.of("controllerPublish", "controllerExpand", "nodePublish", "nodeExpand")) {
        source.ifSet(
            use + "SecretRef",
            secret -> {
              secret.at("name").requiredAs(NameRules::subdomain);
              secret.at("namespace").requiredAs(NameRules::label);
            });
      }
    } else if (source.has("nodePublishSecretRef")
        && source.at("nodePublishSecretRef.name").required()) {
      source
          .at("name")
          .showing(source.text("nodePublishSecretRef.name"))
          .matches(NameRules::subdomain);
    }
  }

  private static void checkClaimTemplate(Part template) {
    Part metadata = template.at("metadata");
    MetadataRules.checkAnnotations(metadata.at("annotations"));
    MetadataRules.checkLabels(metadata.at("labels"));
    metadata
        .tree()
        .keys()
        .forEach(field ->
            metadata.at(field).forbiddenIf(!field.matches("labels|annotations"), "cannot be set"));
    StorageRules.checkClaimSpec(template.at("spec"));
  }
}
