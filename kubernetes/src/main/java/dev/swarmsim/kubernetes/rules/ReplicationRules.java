package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.api.FieldErrors;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.stream.Stream;

/** The rules of a replication controller: a replica set whose selector is a map that may change. */
final class ReplicationRules implements KindRules {
  private static final KindRules SET = new WorkloadRules(ApiKind.REPLICATION_CONTROLLER);

  @Override
  public Tree defaults(Tree object) {
    Object labels = object.at("spec.template.metadata.labels");
    return object
        .withDefault("spec.replicas", 1)
        .withDefault("spec.selector", labels)
        .withDefault("metadata.labels", labels)
        .edit(
            "spec.template",
            template -> template.put("spec", PodDefaults.ofSpec(template.tree("spec"))));
  }

  @Override
  public void validate(Tree object, FieldErrors errors) {
    Stream.of("spec.selector", "spec.template")
        .filter(path -> !object.has(path))
        .forEach(path -> errors.required(path, ""));
    if (object.has("spec.selector") && object.has("spec.template")) {
      SET.validate(
          object.with("spec.selector", Tree.of("matchLabels", object.tree("spec.selector"))),
          errors);
    }
  }

  @Override
  public List<String> warnings(Tree object) {
    return SET.warnings(object);
  }

  @Override
  public List<String> generationFields() {
    return List.of("spec");
  }
}
