package dev.swarmsim.kubernetes.api;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;

/**
 * A request to an API server, other than a watch.
 *
 * @param namespace empty for all namespaces, and for a kind without any
 * @param name empty for a collection
 * @param subresource such as {@code status}; empty for none
 * @param body an object, a patch, or the options of a deletion
 * @param options the query's parameters, and {@code patchType}: json, merge, strategic or apply.
 *     For a custom resource also its {@code kind} and {@code apiVersion}
 */
public record ApiRequest(
    Verb verb,
    ApiKind kind,
    String namespace,
    String name,
    String subresource,
    Object body,
    Tree options) {
  /**
   * The option of a write that a stored session has acknowledged. It is stored whatever validation,
   * admission and disruption budgets say today.
   */
  public static final String ACKNOWLEDGED = "acknowledged";

  /**
   * The option of a write that did not time out in a stored session. It waits for etcd without a
   * limit, because a retry after a timeout could apply it twice. {@link #ACKNOWLEDGED} implies it.
   */
  public static final String PATIENT = "patient";

  /** The option of a write that a stored session sent before there was Pod Security admission. */
  public static final String WITHOUT_POD_SECURITY = "withoutPodSecurity";

  /** What a request does. */
  public enum Verb {
    GET,
    LIST,
    CREATE,
    UPDATE,
    PATCH,
    DELETE,
    DELETE_COLLECTION
  }

  public static ApiRequest get(ApiKind kind, String namespace, String name) {
    return new ApiRequest(Verb.GET, kind, namespace, name, "", Tree.EMPTY, Tree.EMPTY);
  }

  public static ApiRequest list(ApiKind kind, String namespace) {
    return new ApiRequest(Verb.LIST, kind, namespace, "", "", Tree.EMPTY, Tree.EMPTY);
  }

  public static ApiRequest create(ApiKind kind, Tree object) {
    return new ApiRequest(Verb.CREATE, kind, object.namespace(), "", "", object, Tree.EMPTY);
  }

  /** Returns an update, which conflicts if the object has changed since it was read. */
  public static ApiRequest update(ApiKind kind, Tree object) {
    return on(Verb.UPDATE, kind, object, object);
  }

  public static ApiRequest updateStatus(ApiKind kind, Tree object) {
    return update(kind, object).at("status");
  }

  /** Returns a merge patch, which applies to any version of the object but not to a successor. */
  public static ApiRequest patch(ApiKind kind, Tree object, Tree patch) {
    return on(Verb.PATCH, kind, object, patch.with("metadata.uid", object.at("metadata.uid")))
        .with("patchType", "merge");
  }

  /** Returns the deletion of this object, and not of a successor with its name. */
  public static ApiRequest delete(ApiKind kind, Tree object) {
    return on(Verb.DELETE, kind, object, Tree.of("preconditions", Tree.of("uid", object.uid())));
  }

  /** Returns a deletion that does not wait for a kubelet. */
  public static ApiRequest forceDelete(ApiKind kind, Tree object) {
    return delete(kind, object).withBodyField("gracePeriodSeconds", 0);
  }

  private static ApiRequest on(Verb verb, ApiKind kind, Tree object, Tree body) {
    var request =
        new ApiRequest(verb, kind, object.namespace(), object.name(), "", body, Tree.EMPTY);
    return kind == ApiKind.CUSTOM ? request.forTypeOf(object) : request;
  }

  /** Returns a request for custom resources with the kind and API version of an object. */
  public ApiRequest forTypeOf(Tree object) {
    return with("kind", object.text("kind")).with("apiVersion", object.text("apiVersion"));
  }

  /** Returns the same request to a subresource. */
  public ApiRequest at(String other) {
    return new ApiRequest(verb, kind, namespace, name, other, body, options);
  }

  /** Returns a copy with another option. */
  public ApiRequest with(String option, String value) {
    return new ApiRequest(
        verb, kind, namespace, name, subresource, body, options.put(option, value));
  }

  public ApiRequest withBodyField(String path, Object value) {
    return new ApiRequest(
        verb, kind, namespace, name, subresource, tree().with(path, value), options);
  }

  /** Returns the body, which must be an object. */
  public Tree tree() {
    if (body instanceof Tree tree) {
      return tree;
    }
    throw ApiError.badRequest("the body of the request must be an object");
  }

  public String option(String option) {
    return options.value(option);
  }

  /** Returns an option that is a number; 0 if it is missing. */
  public long numberOption(String option) {
    String text = option(option);
    if (text.isEmpty()) {
      return 0;
    }
    if (!text.matches("[0-9]{1,18}")) {
      throw ApiError.badRequest(
          "%s: Invalid value: \"%s\": must be a number of 0 or more".formatted(option, text));
    }
    return Long.parseLong(text);
  }

  /** Returns the key of the object that is named. */
  public String key() {
    return namespace
        + "/"
        + name
        + (kind == ApiKind.CUSTOM ? " " + ApiKind.qualifiedKind(options) : "");
  }

  /** Returns whether it has the option {@link #ACKNOWLEDGED}. */
  public boolean isAcknowledged() {
    return options.has(ACKNOWLEDGED);
  }

  /** Returns whether it names a field manager, which the cluster's own components do not. */
  public boolean isFromUser() {
    return !option("fieldManager").isEmpty();
  }

  public boolean isRead() {
    return verb == Verb.GET || verb == Verb.LIST;
  }
}
