package dev.swarmsim.server.kube;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.TreeJson;
import dev.swarmsim.kubernetes.patch.PatchForms;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.TreeDecoder;
import dev.swarmsim.server.observed.ClientCommand;
import dev.swarmsim.server.observed.StepQuoting;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.engine.imported.ValueMask;
import dev.swarmsim.simulator.kubectl.text.GoYaml;
import dev.swarmsim.simulator.kubectl.text.ManifestYaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** One write to the Kubernetes API, with its object as it was before. Builds its command. */
final class KubeWrite {
  private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";
  private static final String OWNERS = "metadata.ownerReferences";
  private static final String OWNERS_OMISSION = "an owner reference, which needs a generated uid";

  /** Metadata that the server sets, and that differs in another run. */
  private static final List<String> GENERATED =
      List.of(
          "uid",
          "resourceVersion",
          "generation",
          "creationTimestamp",
          "deletionTimestamp",
          "managedFields");

  /** The labels of a pod that differ in another run. */
  private static final Pattern GENERATED_LABEL =
      Pattern.compile(".*(-hash|controller-uid|template-generation)");

  private final ResourcePath path;
  private final ApiRequest request;
  private final ApiKind kind;
  private final Optional<MaskedObjects> masked;
  private final Tree body;
  private final Tree stored;
  private final boolean hasGeneratedName;
  private final boolean sharesNode;
  private final List<String> omissions = new ArrayList<>();

  KubeWrite(ResourcePath path, ApiRequest request, ObjectCache objects, Optional<ValueMask> mask) {
    this.masked = mask.map(one -> new MaskedObjects(one, request.kind()));
    this.path = path;
    this.request = request;
    this.kind = request.kind();
    this.body = request.body() instanceof Tree object ? object : Tree.EMPTY;
    this.stored = objects.find(kind, request.key()).orElse(Tree.EMPTY);
    this.hasGeneratedName =
        switch (kind) {
          case POD, REPLICA_SET, JOB, VOLUME, ENDPOINT_SLICE ->
              KubeApiObserver.isDerived(kind, stored, objects)
                  && !ApiKind.STATEFUL_SET.controls(stored)
                  && !ApiKind.NODE.controls(stored);
          default -> false;
        };
    this.sharesNode =
        kind == ApiKind.POD
            && objects.podsOn(stored.text("spec.nodeName")).stream().anyMatch(this::isOtherReplica);
  }

  private boolean isOtherReplica(Tree pod) {
    return !pod.uid().equals(stored.uid())
        && !pod.isDeleting()
        && stableLabels(pod).containsAll(stableLabels(stored));
  }

  /** Parses an object in JSON or YAML; empty for any other text. */
  static Tree parse(String text) {
    try {
      Object value =
          text.startsWith("{") ? Tree.fromJson(Json.parse(text)) : ManifestYaml.read(text);
      return value instanceof Tree object ? object : Tree.EMPTY;
    } catch (JsonException | IllegalArgumentException malformed) {
      return Tree.EMPTY;
    }
  }

  boolean deletes() {
    return evicts()
        || request.verb() == ApiRequest.Verb.DELETE
        || request.verb() == ApiRequest.Verb.DELETE_COLLECTION;
  }

  private boolean evicts() {
    return path.subresource().equals("eviction");
  }

  Tree deleteOptions() {
    return evicts() ? body.tree("deleteOptions") : body;
  }

  /** Returns a phrase such as {@code update of the deployment web}. */
  String description() {
    String action =
        switch (request.verb()) {
          case CREATE -> evicts() ? "eviction" : "creation";
          case DELETE, DELETE_COLLECTION -> "deletion";
          default -> "update";
        };
    return (action
            + " of the "
            + noun()
            + " "
            + (path.name().isEmpty() ? body.name() : path.name()))
        .strip();
  }

  /** Returns the phrase for a write that gets no command, whatever its response is. */
  Optional<String> omission() {
    if (KubeApiObserver.isHelmRelease(stored) || body.text("type").equals("helm.sh/release.v1")) {
      return Optional.of("a release record of Helm");
    } else if (kind == ApiKind.LEASE || kind == ApiKind.EVENT) {
      return Optional.of(kind == ApiKind.LEASE ? "a write of a lease" : "a write of an event");
    } else if (!path.subresource().matches("|scale|eviction")) {
      return Optional.of("a write of the subresource " + path.subresource());
    } else if (hasGeneratedName && !(kind == ApiKind.POD && deletes())) {
      return Optional.of("a write to an object with a generated name");
    }
    return Optional.empty();
  }

  /**
   * Returns the command.
   *
   * @param result the body of a successful response; otherwise empty
   * @param fileNames returns an unused file name for a title
   */
  ClientCommand command(Tree result, UnaryOperator<String> fileNames) {
    boolean applies = request.option("patchType").equals("apply");
    boolean hasObject = result.text("kind").equals(path.resource().kind());
    Tree applied = parse(body.annotations().value(LAST_APPLIED));
    if (deletes()) {
      return delete();
    } else if (path.subresource().equals("scale")) {
      return scale(result.has("spec") ? result : request.tree());
    } else if (request.option("fieldManager").equals("kubectl-client-side-apply")
        && !applied.isEmpty()) {
      return manifest("apply", applied, fileNames);
    } else if (request.verb() == ApiRequest.Verb.CREATE || (stored.isEmpty() && body.has("kind"))) {
      // The file states a generated name, for later commands.
      return manifest(
          "create",
          decoded(body).withDefault("metadata.name", result.at("metadata.name")),
          fileNames);
    } else if (request.verb() == ApiRequest.Verb.UPDATE
        || (hasObject && (applies || path.view().isPresent()))) {
      return replace(decoded(hasObject ? result : body), hasObject);
    } else if (request.option("patchType").equals("json")) {
      return jsonPatch();
    } else if (applies) {
      omissions.add("the removal of fields by a server-side apply");
      return patch(kind == ApiKind.CUSTOM ? "merge" : "strategic", body);
    }
    return patch(request.option("patchType"), body);
  }

  /** Returns an object in the stored version, without the zero values that Go's clients send. */
  private Tree decoded(Tree object) {
    if (path.custom().isPresent()) {
      return path.custom().get().typed(object);
    }
    Tree converted = path.view().map(view -> view.stored(object, stored)).orElse(object);
    return kind.typed(new TreeDecoder(false).decode(kind.type(), converted));
  }

  /** Returns an object or a patch without private values, and without metadata of only this run. */
  private Tree portable(Tree object) {
    Tree rest = object;
    if (!object.trees(OWNERS).isEmpty()) {
      omissions.add(OWNERS_OMISSION);
      rest = rest.without(OWNERS).without("metadata.$setElementOrder/ownerReferences");
    }
    for (String field : GENERATED) {
      rest = rest.without("metadata." + field);
    }
    rest = masked.isPresent() ? masked.get().hide(rest) : rest;
    return rest.tree("metadata").isEmpty() ? rest.without("metadata") : rest;
  }

  private ClientCommand manifest(String verb, Tree object, UnaryOperator<String> fileNames) {
    Tree manifest =
        portable(object).with("metadata.namespace", namesNamespace() ? path.namespace() : null);
    if (manifest.annotations().isEmpty()) {
      manifest = manifest.without("metadata.annotations");
    }
    String file = fileNames.apply(noun() + "-" + manifest.name());
    boolean mayHaveUnknownFields =
        (kind == ApiKind.CUSTOM || verb.equals("apply"))
            && !request.option("fieldValidation").equals("Strict");
    String line = verb + " -f " + file + (mayHaveUnknownFields ? " --validate=false" : "");
    return new ClientCommand(line, Map.of(file, GoYaml.of(manifest)), List.copyOf(omissions));
  }

  private ClientCommand replace(Tree object, boolean succeeded) {
    Tree before = stored.without("apiVersion").without("kind");
    Tree after =
        object
            .without("apiVersion")
            .without("kind")
            .with("metadata.namespace", stored.at("metadata.namespace"));
    if (path.resource().subresources().contains("status")) {
      after = after.put("status", before.get("status"));
    }
    for (String field : GENERATED) {
      after = after.with("metadata." + field, before.at("metadata." + field));
    }
    if (succeeded && after.equals(before)) {
      return ClientCommand.NONE;
    }
    Optional<Tree> strategic =
        kind == ApiKind.CUSTOM
            ? Optional.empty()
            : PatchForms.strategic(kind.type(), before, after);
    return strategic.isPresent()
        ? patch("strategic", strategic.get())
        : patch("merge", PatchForms.merge(before, after));
  }

  private ClientCommand patch(String patchType, Tree given) {
    Tree patch = portable(given);
    List<String> images = PatchForms.images(kind, stored, patch);
    if (kind == ApiKind.NODE && PatchForms.setsOnly(patch, "spec.unschedulable")) {
      return line(List.of(patch.flag("spec.unschedulable") ? "cordon" : "uncordon", path.name()));
    } else if (kind != ApiKind.CUSTOM
        && kind.has("scale")
        && PatchForms.setsOnly(patch, "spec.replicas")
        && patch.at("spec.replicas") instanceof Long) {
      return scale(patch);
    } else if (patchType.equals("strategic") && !images.isEmpty()) {
      var words = new ArrayList<>(List.of("set", "image", target()));
      words.addAll(images);
      return line(words);
    } else if (patchType.equals("strategic")) {
      return line(List.of("patch", target(), "-p", patch.toString()));
    }
    return line(List.of("patch", target(), "--type", patchType, "-p", patch.toString()));
  }

  private ClientCommand jsonPatch() {
    var operations = new ArrayList<Tree>();
    for (Object item : (List<?>) request.body()) {
      Tree operation = (Tree) item;
      String field = operation.text("path").replaceFirst("^/metadata/([^/]+).*", "$1");
      if (field.equals("ownerReferences")) {
        omissions.add(OWNERS_OMISSION);
      } else if (!GENERATED.contains(field) && !operation.text("op").equals("test")) {
        masked
            .map(one -> one.hideOperation(operation))
            .orElse(Optional.of(operation))
            .ifPresent(operations::add);
      }
    }
    return line(List.of("patch", target(), "--type", "json", "-p", TreeJson.of(operations)));
  }

  private ClientCommand scale(Tree scale) {
    return line(
        List.of("scale", target(), "--replicas", Long.toString(scale.number("spec.replicas"))));
  }

  private ClientCommand delete() {
    var words = new ArrayList<>(List.of("delete"));
    if (hasGeneratedName) {
      omissions.add("the generated name of a deleted pod (selected by labels and node)");
      String fields =
          "spec.nodeName="
              + stored.text("spec.nodeName")
              + (sharesNode ? ",status.podIP=" + stored.text("status.podIP") : "");
      words.addAll(selection(String.join(",", stableLabels(stored)), fields));
    } else if (path.name().isEmpty()) {
      words.addAll(selection(request.option("labelSelector"), request.option("fieldSelector")));
    } else {
      words.add(target());
    }
    if (evicts()) {
      omissions.add("the check of disruption budgets by an eviction");
    }
    Tree options = deleteOptions();
    long graceSeconds = options.number("gracePeriodSeconds", -1);
    if (graceSeconds >= 0) {
      words.add(graceSeconds == 0 ? "--force" : "--grace-period=" + graceSeconds);
    }
    boolean orphansByDefault = kind == ApiKind.JOB || kind == ApiKind.REPLICATION_CONTROLLER;
    boolean orphans =
        options.has("orphanDependents") ? options.flag("orphanDependents") : orphansByDefault;
    String policy = options.text("propagationPolicy", orphans ? "Orphan" : "Background");
    if (!policy.equals("Background")) {
      words.add("--cascade=" + policy.toLowerCase(Locale.ROOT));
    }
    words.add("--wait=false");
    return line(words);
  }

  private List<String> selection(String labels, String fields) {
    var words = new ArrayList<>(List.of(type()));
    if (!labels.isEmpty()) {
      words.addAll(List.of("-l", labels));
    }
    if (!fields.isEmpty()) {
      words.addAll(List.of("--field-selector", fields));
    }
    return words.size() == 1 ? List.of(type(), "--all") : words;
  }

  private static List<String> stableLabels(Tree pod) {
    return pod.labels().keys().stream()
        .filter(key -> !GENERATED_LABEL.matcher(key).matches())
        .map(key -> key + "=" + pod.labels().value(key))
        .toList();
  }

  private String noun() {
    return path.resource().kind().toLowerCase(Locale.ROOT);
  }

  private String type() {
    return kind == ApiKind.CUSTOM ? path.resource().qualified(noun()) : noun();
  }

  private String target() {
    return type() + "/" + path.name();
  }

  private boolean namesNamespace() {
    return !path.namespace().matches("|default");
  }

  private ClientCommand line(List<String> words) {
    String namespace = namesNamespace() ? " -n " + StepQuoting.quote(path.namespace()) : "";
    return new ClientCommand(StepQuoting.line(words) + namespace, Map.of(), List.copyOf(omissions));
  }
}
