package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The secret that a controller derives from a custom resource of a well-known kind.
 *
 * @param keys the keys that the resource names; the secret may have more
 */
public record DerivedSecret(String namespace, String name, List<String> keys) {
  private static final String STAND_IN = "swarmsim.dev/stand-in";

  /** Returns the secret of an object or a manifest, unless its status reports a failure. */
  public static Optional<DerivedSecret> of(Tree object) {
    boolean fails =
        items(object, "status.conditions")
            .anyMatch(one ->
                one.text("type").matches("Ready|Synced") && one.text("status").equals("False"));
    DerivedSecret secret =
        switch (ApiKind.qualifiedKind(object)) {
          case "SealedSecret.bitnami.com" ->
              named(
                  object,
                  object.name(),
                  Stream.of("spec.encryptedData", "spec.template.data")
                      .flatMap(path -> object.tree(path).keys().stream()));
          case "ExternalSecret.external-secrets.io" -> external(object);
          case "Certificate.cert-manager.io" ->
              named(object, object.text("spec.secretName"), Stream.of("tls.crt", "tls.key"));
          default -> named(object, "", Stream.empty());
        };
    return Optional.of(secret).filter(one -> !fails && !one.name.isEmpty());
  }

  /** Derives an ExternalSecret's secret. A template replaces the fetched keys, unless it merges. */
  private static DerivedSecret external(Tree object) {
    Tree target = object.tree("spec.target");
    Tree template = target.tree("template");
    boolean replaced =
        (template.has("data") || template.has("templateFrom"))
            && !template.text("mergePolicy").equals("Merge");
    boolean creates = !target.text("creationPolicy").matches("Merge|None");
    return named(
        object,
        creates ? target.text("name", object.name()) : "",
        Stream.concat(
            template.tree("data").keys().stream(),
            items(object, "spec.data").filter(_ -> !replaced).map(one -> one.text("secretKey"))));
  }

  /** Returns the objects in a list, and skips the rest: a custom resource may have any shape. */
  private static Stream<Tree> items(Tree object, String path) {
    return object.at(path) instanceof List<?> items
        ? items.stream().filter(Tree.class::isInstance).map(Tree.class::cast)
        : Stream.empty();
  }

  private static DerivedSecret named(Tree object, String name, Stream<String> keys) {
    return new DerivedSecret(
        object.namespace(), name, keys.filter(key -> !key.isEmpty()).distinct().sorted().toList());
  }

  /** Returns a secret with these keys and invented values. */
  public Tree standIn() {
    var data = new TreeMap<String, String>();
    keys.forEach(key -> data.put(key, AssumedObjects.SECRET_VALUE));
    return ApiKind.SECRET
        .named(namespace, name)
        .withLabel(STAND_IN, "true")
        .put("data", Tree.from(data));
  }

  /** Returns whether a secret is a {@link #standIn}, and so may lack keys of the real one. */
  public static boolean isStandIn(Tree secret) {
    return secret.labels().get(STAND_IN) != null;
  }
}
