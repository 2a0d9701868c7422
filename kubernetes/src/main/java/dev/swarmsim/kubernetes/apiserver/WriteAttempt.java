package dev.swarmsim.kubernetes.apiserver;

import dev.swarmsim.kubernetes.access.Access;
import dev.swarmsim.kubernetes.access.ApiUser;
import dev.swarmsim.kubernetes.access.Authorizer;
import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.api.FieldErrors;
import dev.swarmsim.kubernetes.custom.Patterns;
import dev.swarmsim.kubernetes.etcd.StoreTransaction;
import dev.swarmsim.kubernetes.object.Names;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.patch.FieldManagers;
import dev.swarmsim.kubernetes.patch.JsonPatch;
import dev.swarmsim.kubernetes.patch.MergePatch;
import dev.swarmsim.kubernetes.patch.ScaleManagers;
import dev.swarmsim.kubernetes.rules.KindRules;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.ApiView;
import dev.swarmsim.kubernetes.schema.ResourceName;
import dev.swarmsim.kubernetes.schema.SchemaTable;
import dev.swarmsim.kubernetes.schema.SchemaType;
import dev.swarmsim.kubernetes.schema.TreeEncoder;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Computes the transaction and the response of one write, from the cache. If an object has changed
 * by the time that etcd applies the transaction, a new attempt follows.
 *
 * <p>Only a request that names a field manager is recorded in {@code managedFields} and gets
 * warnings. Those of the cluster's own components name none.
 */
final class WriteAttempt {
  private static final List<String> SERVER_FIELDS =
      List.of(
          "uid",
          "creationTimestamp",
          "deletionTimestamp",
          "deletionGracePeriodSeconds",
          "generation",
          "resourceVersion");
  private static final int MAX_NAME_TRIES = 8;

  private final WatchCache cache;
  private final ApiRequest request;
  private final ApiKind kind;
  private final RequestKind served;
  private final ResourceName resource;
  private final KindRules rules;

  private final Optional<ApiView> view;
  private final KindRules.Context context;
  private final Transactions writes;
  private final List<String> warnings;
  private final RequestDecoder decoder;
  private final AdmissionChain admission;

  /**
   * Throws an {@link ApiError} if the kind of the request has no definition.
   *
   * @param warnings receives those for the response, which a rejection has too
   */
  WriteAttempt(
      WatchCache cache,
      ApiRequest request,
      long nowNanos,
      RandomGenerator random,
      Patterns patterns,
      int unstoredPods,
      List<String> warnings) {
    this.warnings = warnings;

    this.view = ApiView.of(request.kind(), request.option("apiVersion"));
    this.cache = cache;
    this.request = request;
    this.kind = request.kind();
    this.served = RequestKind.of(request, cache.objects());
    this.resource = served.resource();
    this.rules = served.rules(patterns);
    this.context =
        new KindRules.Context(
            cache.objects(),
            key -> cache.uniqueRevision(key) > 0,
            nowNanos,
            random,
            patterns,
            unstoredPods,
            request.isAcknowledged(),
            cache.imported().isDualStack());
    this.writes = new Transactions(cache);
    this.decoder = new RequestDecoder(request, warnings);
    this.admission = new AdmissionChain(request, served, rules, context, writes, warnings);
  }

  /** Returns what {@link #run} wants written; nothing for a dry run. */
  List<StoreTransaction.Put> puts() {
    boolean deletes =
        request.verb() == ApiRequest.Verb.DELETE
            || request.verb() == ApiRequest.Verb.DELETE_COLLECTION;
    boolean dry =
        !request.option("dryRun").isEmpty()
            || (request.body() instanceof Tree body
                && (deletes
                    ? body.has("dryRun")
                    : request.subresource().equals("eviction")
                        && body.has("deleteOptions.dryRun")));
    return dry ? List.of() : writes.puts();
  }

  /** Returns the response, or throws an {@link ApiError}. */
  ApiResult run() {
    return switch (request.verb()) {
      case CREATE ->
          request.subresource().isEmpty()
              ? result(201, create(managed(Tree.EMPTY, withoutStatus(body(request.tree())))))
              : result(
                  201,
                  new Subresources(request, decoder, admission, writes, context.nowNanos())
                      .create(current()));
      case UPDATE -> result(200, replace(current(), versioned(body(request.tree()))));
      case PATCH ->
          request.option("patchType").equals("apply") ? apply() : result(200, patch(current()));
      case DELETE -> result(200, deleteOne(current()));
      case DELETE_COLLECTION -> {
        if (request.isFromUser() && !request.isAcknowledged()) {
          RequestOptions.checkList(request);
        }
        Tree list =
            ObjectLists.read(
                    cache,
                    new ApiRequest(
                        ApiRequest.Verb.LIST,
                        kind,
                        request.namespace(),
                        "",
                        "",
                        Tree.EMPTY,
                        request.options()))
                .body();
        list.trees("items").forEach(this::delete);
        yield result(200, list);
      }
      case GET, LIST -> throw new IllegalArgumentException("not a write: " + request.verb());
    };
  }

  private ApiResult result(int code, Tree body) {
    return new ApiResult(code, body, warnings);
  }

  private Tree current() {
    return ObjectLists.get(context.objects(), request);
  }

  private boolean isScale() {
    return request.subresource().equals("scale");
  }

  private SchemaType bodyType() {
    return isScale() ? SchemaTable.type("Scale") : view.map(ApiView::type).orElseGet(kind::type);
  }

  private boolean isCustom() {
    return kind == ApiKind.CUSTOM && !isScale();
  }

  private Tree body(Tree given) {
    return body(given, false);
  }

  private Tree body(Tree given, boolean keepsZeros) {
    Tree body =
        placed(
            isCustom()
                ? decoder.decode(served.custom().orElseThrow(), given, keepsZeros)
                : stored(decoder.decode(bodyType(), given, keepsZeros), keepsZeros));
    return request.isFromUser() && request.subresource().isEmpty()
        ? cache
            .objects()
            .find(kind, kind.key(body))
            .map(old -> cache.imported().withPlaceholders(kind, body, old))
            .orElse(body)
        : body;
  }

  /** Converts a body to the stored version. An applied one takes nothing from the old object. */
  private Tree stored(Tree body, boolean applied) {
    return view.map(shown ->
            shown.stored(body, applied || request.name().isEmpty() ? Tree.EMPTY : current()))
        .orElse(body);
  }

  /** Unlike a built-in object, a custom one cannot be replaced blindly. */
  private Tree versioned(Tree body) {
    if (isCustom() && !body.has("metadata.resourceVersion")) {
      var errors = new FieldErrors();
      errors.invalid("metadata.resourceVersion", 0, "must be specified for an update");
      errors.throwFor(resource, resource.plural(), body.name());
    }
    return body;
  }

  /** Gives a body the namespace and name of the request's path. */
  private Tree placed(Tree object) {
    if (resource.namespaced()
        && !object.text("metadata.namespace", request.namespace()).equals(request.namespace())) {
      throw ApiError.badRequest(
          "the namespace of the provided object does not match the namespace sent on the request");
    }
    if (!request.name().isEmpty() && object.name().isEmpty()) {
      throw ApiError.badRequest(
          "the name of the object (%s based on URL) was undeterminable: name must be provided"
              .formatted(request.name()));
    } else if (!request.name().isEmpty() && !object.name().equals(request.name())) {
      throw ApiError.badRequest(
          "the name of the object (%s) does not match the name on the URL (%s)"
              .formatted(object.name(), request.name()));
    }
    return isScale()
        ? object
        : served
            .typed(object)
            .with("metadata.namespace", resource.namespaced() ? request.namespace() : null);
  }

  /** Fills in the defaults, and records what the request changes. */
  private Tree managed(Tree old, Tree given) {
    Tree object =
        Tree.same(old.get("spec"), given.get("spec"))
                && given.has("spec")
                && kind != ApiKind.CUSTOM
                && !request.isFromUser()
            ? given
            : served.normal(rules.defaults(given));
    List<Tree> entries = (object.has(FieldManagers.PATH) ? object : old).trees(FieldManagers.PATH);
    return request.isFromUser()
        ? managers(
                served.type(old, object),
                entries.contains(Tree.EMPTY) ? List.of() : entries,
                "Update")
            .updated(old, object)
        : object.with(FieldManagers.PATH, old.at(FieldManagers.PATH));
  }

  private FieldManagers managers(SchemaType type, List<Tree> entries, String operation) {
    return new FieldManagers(type, entries, writer(operation), context.nowNanos());
  }

  private ScaleManagers scaleManagers(Tree old, String operation) {
    return new ScaleManagers(old, served.replicasPath(), writer(operation), context.nowNanos());
  }

  private Tree writer(String operation) {
    return Tree.of(
        "manager",
        request.option("fieldManager"),
        "operation",
        operation,
        "apiVersion",
        resource.apiVersion(),
        "subresource",
        request.subresource().isEmpty() ? null : request.subresource());
  }

  // ---- Create

  private Tree create(Tree given) {
    if (given.has("metadata.resourceVersion")) {
      throw new ApiError(500, "", "resourceVersion should not be set on objects to be created");
    }
    Tree object =
        withServerFields(
            named(given),
            Tree.of(
                "uid",
                newUid(),
                "creationTimestamp",
                Times.format(context.nowNanos()),
                "generation",
                rules.hasGenerations() ? (Object) 1 : given.at("metadata.generation")));
    object = admission.create(withoutStatus(object));
    Optional<Tree> existing = context.objects().find(kind, kind.key(object));
    if (existing.isPresent()) {
      throw ApiError.alreadyExists(resource, object.name(), existing.get().isDeleting());
    }
    admission.chargeQuotas(Tree.EMPTY, object);
    writes.write(kind, Tree.EMPTY, object);
    return object;
  }

  private Tree withoutStatus(Tree object) {
    return kind == ApiKind.NODE || !served.guardsStatus() ? object : object.without("status");
  }

  private Tree named(Tree object) {
    if (!object.name().isEmpty() || !object.has("metadata.generateName")) {
      return object;
    }
    String name = "";
    for (int i = 0;
        i < MAX_NAME_TRIES
            && (name.isEmpty()
                || context
                    .objects()
                    .find(kind, kind.key(object.with("metadata.name", name)))
                    .isPresent());
        i++) {
      name = Names.generate(object.text("metadata.generateName"), context.random());
    }
    return object.with("metadata.name", name);
  }

  private static Tree withServerFields(Tree object, Tree source) {
    Tree metadata = object.tree("metadata");
    for (String field : SERVER_FIELDS) {
      metadata = metadata.put(field, source.get(field));
    }
    return object.put("metadata", metadata);
  }

  // ---- Update

  private Tree patch(Tree old) {
    Tree target =
        isScale()
            ? Scales.of(served, old)
            : view.map(shown -> shown.shown(old)).orElseGet(() -> served.typed(old));
    if (kind == ApiKind.CUSTOM && request.option("patchType").equals("strategic")) {
      throw new ApiError(
          415,
          "UnsupportedMediaType",
          "the body of the request was in an unknown format - accepted media types include:"
              + " application/json-patch+json, application/merge-patch+json,"
              + " application/apply-patch+yaml");
    }
    Tree patched =
        body(
            switch (request.option("patchType")) {
              case "json" ->
                  JsonPatch.apply(
                      isCustom() ? target : TreeEncoder.expanded(bodyType(), target),
                      request.body());
              case "merge" -> MergePatch.plain(target, request.tree());
              default ->
                  MergePatch.strategic(
                      bodyType(),
                      target,
                      request.isAcknowledged()
                          ? request.tree()
                          : MergePatch.interpreted(
                              bodyType(),
                              TreeEncoder.expanded(bodyType(), target),
                              request.tree()));
            });
    return replace(old, request.isAcknowledged() ? patched : versioned(patched));
  }

  private ApiResult apply() {
    if (request.tree().has(FieldManagers.PATH)) {
      throw ApiError.badRequest("metadata.managedFields must be nil");
    }
    // Earlier releases ignored a null, so their sessions do not mean it.
    Tree configuration =
        body(
            request.isAcknowledged()
                ? MergePatch.plain(Tree.EMPTY, request.tree())
                : request.tree(),
            true);
    if (!request.isAcknowledged() && !isScale()) {
      FieldManagers.requireDistinctKeys(
          served.type(configuration, configuration),
          configuration.with("metadata.namespace", request.tree().at("metadata.namespace")));
    }
    boolean force = request.option("force").equals("true");
    if (isScale()) {
      Tree old = current();
      Preconditions.requireVersion(resource, old, configuration);
      return result(
          200,
          scale(
              old,
              scaleManagers(old, "Apply")
                  .applied(Scales.of(served, old), configuration.without("status"), force)));
    } else if (served.guardsStatus()) {
      configuration =
          request.subresource().isEmpty()
              ? configuration.without("status")
              : configuration.without("spec");
    }
    Tree old =
        request.subresource().isEmpty()
            ? context.objects().find(kind, request.key()).orElse(Tree.EMPTY)
            : current();
    Tree object =
        served.normal(
            rules.defaults(
                managers(served.type(old, configuration), old.trees(FieldManagers.PATH), "Apply")
                    .applied(old, configuration, force)));
    if (old.isEmpty()) {
      new Authorizer(context.objects())
          .require(
              ApiUser.of(request),
              Access.to("create", resource, "", request.namespace(), request.name()));
      // A version is a condition only for an object that exists.
      return result(201, create(object.without("metadata.resourceVersion")));
    }
    Preconditions.requireVersion(resource, old, object);
    return result(200, update(old, object));
  }

  /** Stores the replicas and the managers of a scale in its workload. */
  private Tree scale(Tree old, Tree scale) {
    if (kind != ApiKind.CUSTOM && !request.isAcknowledged()) {
      Scales.check(scale);
    }
    return Scales.of(served, update(old, served.normal(Scales.applied(served, old, scale))));
  }

  /** Takes from a body the part that the request's subresource may change. */
  private Tree replace(Tree old, Tree body) {
    Preconditions.requireVersion(resource, old, body);
    if (isScale()) {
      return scale(
          old,
          request.isFromUser()
              ? scaleManagers(old, "Update")
                  .updated(
                      Scales.of(served, old),
                      body.put("status", Scales.of(served, old).get("status")))
              : body.with(FieldManagers.PATH, old.at(FieldManagers.PATH)));
    }
    Tree object =
        switch (request.subresource()) {

          // The deployment controller stores its revision, an annotation, without a new generation.
          case "status" ->
              request.isFromUser() && kind != ApiKind.CUSTOM
                  ? withStatus(old, body)
                  : old.put("status", body.get("status"))
                      .with(
                          "metadata.annotations",
                          (kind == ApiKind.DEPLOYMENT ? body : old).at("metadata.annotations"));
          case "approval" -> old.with("status.conditions", body.at("status.conditions"));
          case "finalize" -> old.put("spec", body.get("spec"));
          default -> served.guardsStatus() ? body.put("status", old.get("status")) : body;
        };
    return update(old, managed(old, object));
  }

  /** A user's write to a status may also change labels, annotations and finalizers. */
  private Tree withStatus(Tree old, Tree body) {
    return old.put("status", body.get("status"))
        .with("metadata.annotations", body.at("metadata.annotations"))
        .with("metadata.finalizers", body.at("metadata.finalizers"))
        .with("metadata.labels", (kind == ApiKind.DEPLOYMENT ? old : body).at("metadata.labels"));
  }

  private Tree update(Tree old, Tree given) {
    Tree object =
        withServerFields(given, old.tree("metadata")).put("apiVersion", old.get("apiVersion"));
    object = admission.update(object, old);
    if (Deletions.isReleased(kind, object)) {
      writes.write(kind, old, null);
    } else if (request.isFromUser() && FieldManagers.differOnlyInTimes(object, old)) {
      return old;
    } else if (!object.equals(old)) {
      writes.write(kind, old, object);
    }
    return object;
  }

  // ---- Delete

  private Tree deleteOne(Tree object) {
    Tree response = delete(object);
    if (kind == ApiKind.JOB
        && request.isFromUser()
        && !request.tree().has("propagationPolicy")
        && !request.tree().has("orphanDependents")) {
      warnings.add(
          "child pods are preserved by default when jobs are deleted; set"
              + " propagationPolicy=Background to remove them or set propagationPolicy=Orphan"
              + " to suppress this warning");
    }
    return response;
  }

  private Tree delete(Tree object) {
    Tree options =
        decoder.decode(
            SchemaTable.type("DeleteOptions"),
            request.tree().without("kind").without("apiVersion"),
            false);
    RequestOptions.checkDeletion(request, options);
    admission.allow("DELETE", object);
    return Deletions.delete(writes, served, object, object, options, context.nowNanos());
  }

  /** The copy of a simulated cluster may have its seed, and would then draw its uids again. */
  private String newUid() {
    String uid;
    do {
      uid = Names.uid(context.random());
    } while (cache.imported().hasUid(uid));
    return uid;
  }
}
