package dev.swarmsim.server.kube;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.engine.imported.ValueMask;
import dev.swarmsim.simulator.kube.imported.PrivateValues;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Hides the {@link PrivateValues} in the manifests and patches of one kind, and keeps them valid.
 */
record MaskedObjects(ValueMask mask, ApiKind kind) {
  /** Replaces the schema of a custom resource definition, which could reject a placeholder. */
  private static final Tree ANY_OBJECT =
      Tree.of("type", "object", "x-kubernetes-preserve-unknown-fields", true);

  /** Returns an object, or a patch of one, without private values. */
  Tree hide(Tree object) {
    if (kind == ApiKind.SECRET) {
      // SecretValues hides these fields in the forms that each type of secret needs.
      return PrivateValues.hide(mask, kind, object.without("data").without("stringData"))
          .put("data", object.get("data"))
          .put("stringData", object.get("stringData"));
    }
    Tree hidden = PrivateValues.hide(mask, kind, object);
    if (kind != ApiKind.DEFINITION || hidden.trees("spec.versions").isEmpty()) {
      return hidden;
    }
    return hidden.with(
        "spec.versions",
        hidden.trees("spec.versions").stream()
            .map(version -> version.with("schema.openAPIV3Schema", ANY_OBJECT))
            .toList());
  }

  /** Hides the value in an operation of a JSON patch; empty if nothing of it may be shown. */
  Optional<Tree> hideOperation(Tree operation) {
    Object value = operation.get("value");
    if (value == null) {
      return Optional.of(operation);
    }
    List<String> keys =
        Stream.of(operation.text("path").split("/", -1))
            .skip(1)
            .map(key -> key.replace("~1", "/").replace("~0", "~"))
            .toList();
    for (String key : keys.reversed()) {
      value = key.matches("\\d+|-") ? List.of(value) : Tree.of(key, value);
    }
    value = hide((Tree) value);
    for (String key : keys) {
      value =
          switch (value) {
            case List<?> items -> items.getFirst();
            case Tree tree -> tree.get(key);
            case null, default -> null;
          };
    }
    return value == null ? Optional.empty() : Optional.of(operation.put("value", value));
  }
}
