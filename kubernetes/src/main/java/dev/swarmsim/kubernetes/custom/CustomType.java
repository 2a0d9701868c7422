package dev.swarmsim.kubernetes.custom;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.ResourceName;
import java.util.List;
import java.util.Optional;

/**
 * One version of a custom resource definition. Versions differ only in {@code apiVersion}.
 *
 * @param version an item of the definition's {@code spec.versions}
 */
public record CustomType(Tree definition, Tree version) {
  /** Returns the served versions of all established definitions. */
  public static List<CustomType> served(ObjectCache objects) {
    return objects.all(ApiKind.DEFINITION).stream()
        .filter(definition -> Conditions.holds(definition, "Established"))
        .flatMap(definition ->
            definition.trees("spec.versions").stream()
                .filter(version -> version.flag("served"))
                .map(version -> new CustomType(definition, version)))
        .toList();
  }

  /** Returns the definition of the kind of an object or a reference. */
  public static Optional<Tree> definitionOf(Tree object, ObjectCache objects) {
    String kind = ApiKind.qualifiedKind(object);
    return objects.all(ApiKind.DEFINITION).stream()
        .filter(definition ->
            Conditions.holds(definition, "Established") && qualifiedKind(definition).equals(kind))
        .findFirst();
  }

  /** Returns the kind and group of a definition's objects. */
  public static String qualifiedKind(Tree definition) {
    return definition.text("spec.names.kind") + "." + definition.text("spec.group");
  }

  /**
   * Returns the type of a request for custom resources, or throws the error for an unknown one. The
   * cluster's own controllers may name a version that no longer exists.
   */
  public static CustomType of(ApiRequest request, ObjectCache objects) {
    Tree definition =
        definitionOf(request.options(), objects).orElseThrow(ApiError::noSuchResource);
    List<Tree> versions = definition.trees("spec.versions");
    return new CustomType(
        definition,
        versions.stream()
            .filter(one -> request.option("apiVersion").endsWith("/" + one.text("name")))
            .findFirst()
            .orElseGet(versions::getFirst));
  }

  public ResourceName resource() {
    Tree names = definition.tree("status.acceptedNames");
    return new ResourceName(
        definition.text("spec.group") + "/" + version.text("name"),
        names.text("kind"),
        names.text("plural"),
        names.text("singular"),
        names.texts("shortNames"),
        definition.text("spec.scope").equals("Namespaced"),
        names.texts("categories"),
        version.tree("subresources").keys().reversed());
  }

  /** Returns the OpenAPI schema of its objects. */
  public Tree schema() {
    return version.tree("schema.openAPIV3Schema");
  }

  public boolean hasStatus() {
    return version.has("subresources.status");
  }

  /**
   * Returns the path of a part of the scale; empty if there is none.
   *
   * @param part {@code specReplicas}, {@code statusReplicas} or {@code labelSelector}
   */
  public String scalePath(String part) {
    return version.tree("subresources.scale").text(part + "Path", ".").substring(1);
  }

  /** Returns an object as this version shows it. */
  public Tree typed(Tree object) {
    ResourceName resource = resource();
    return object.put("apiVersion", resource.apiVersion()).put("kind", resource.kind());
  }

  /** Returns the warning that each response has if the version is deprecated. */
  public List<String> warnings() {
    return version.flag("deprecated")
        ? List.of(
            version.text(
                "deprecationWarning",
                resource().apiVersion() + " " + resource().kind() + " is deprecated"))
        : List.of();
  }
}
