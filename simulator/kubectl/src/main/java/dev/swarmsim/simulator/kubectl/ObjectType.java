package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.custom.CustomType;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.ResourceName;
import dev.swarmsim.kubernetes.table.KindColumns;
import dev.swarmsim.simulator.kubectl.text.CustomColumns;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A built-in kind, or one version of a custom resource. */
record ObjectType(ApiKind kind, Optional<CustomType> custom) {
  static ObjectType of(ApiKind builtIn) {
    return new ObjectType(builtIn, Optional.empty());
  }

  static ObjectType of(CustomType custom) {
    return new ObjectType(ApiKind.CUSTOM, Optional.of(custom));
  }

  ResourceName resource() {
    return custom.map(CustomType::resource).orElseGet(kind::resource);
  }

  boolean isNamespaced() {
    return resource().namespaced();
  }

  /** Returns an object with the version in which it was requested. */
  Tree typed(Tree object) {
    return custom.map(type -> type.typed(object)).orElse(object);
  }

  /** Returns a request that names this type. */
  ApiRequest typed(ApiRequest request) {
    return custom.isPresent() ? request.forTypeOf(typed(Tree.EMPTY)) : request;
  }

  List<Tree> columns() {
    return custom.map(CustomColumns::columns).orElseGet(() -> KindColumns.columns(kind));
  }

  List<Object> cells(Tree object, long nowNanos) {
    return custom
        .map(type ->
            CustomColumns.cells(type, object, nowNanos).stream()
                .map(cell -> cell == Tree.Null.NULL ? "" : cell)
                .toList())
        .orElseGet(() -> KindColumns.cells(kind, object, nowNanos));
  }

  /** Returns its name as in {@code deployment.apps}. */
  @Override
  public String toString() {
    return resource().qualified(resource().kind().toLowerCase(Locale.ROOT));
  }
}
