package dev.swarmsim.kubernetes.access;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ObjectFilter;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.ResourceName;
import java.util.Locale;

/**
 * What a request needs permission for. A part that does not apply is empty.
 *
 * @param resource the plural, with any subresource as in {@code pods/log}
 * @param path set only for a URL that is no resource, such as {@code /metrics}
 */
public record Access(
    String verb, String group, String resource, String namespace, String name, String path) {
  public static Access toPath(String verb, String path) {
    return new Access(verb, "", "", "", "", path);
  }

  public static Access to(
      String verb, ResourceName resource, String subresource, String namespace, String name) {
    // A namespace counts as lying in itself, so a role of its own can grant it.
    return new Access(
        verb,
        resource.group(),
        resource.plural() + (subresource.isEmpty() ? "" : "/" + subresource),
        resource.equals(ApiKind.NAMESPACE.resource()) ? name : namespace,
        name,
        "");
  }

  /** Returns what a request needs. A list or a watch that selects one name is about that name. */
  public static Access of(ApiRequest request, ResourceName resource, boolean watch) {
    String name =
        request.verb() == ApiRequest.Verb.LIST
            ? ObjectFilter.of(request).required("metadata.name").orElse("")
            : request.name();
    return to(
        watch ? "watch" : request.verb().name().toLowerCase(Locale.ROOT).replace("_", ""),
        resource,
        request.subresource(),
        request.namespace(),
        name);
  }

  /** Returns whether a rule of a role grants this. */
  boolean isGrantedBy(Tree rule) {
    if (!lists(rule, "verbs", verb)) {
      return false;
    } else if (!path.isEmpty()) {
      return rule.texts("nonResourceURLs").stream()
          .anyMatch(url ->
              url.equals(path)
                  || (url.endsWith("*") && path.startsWith(url.substring(0, url.length() - 1))));
    }
    return lists(rule, "apiGroups", group)
        && (lists(rule, "resources", resource)
            || (resource.contains("/")
                && lists(rule, "resources", "*" + resource.substring(resource.indexOf('/')))))
        && (!rule.has("resourceNames") || rule.texts("resourceNames").contains(name));
  }

  private static boolean lists(Tree rule, String field, String value) {
    return rule.texts(field).contains("*") || rule.texts(field).contains(value);
  }

  /** Returns the error with status 403. */
  ApiError forbidden(String cause) {
    String plural = resource.split("/", 2)[0];
    String subject =
        plural + (group.isEmpty() ? "" : "." + group) + (name.isEmpty() ? "" : " \"" + name + "\"");
    return new ApiError(
        403,
        "Forbidden",
        (path.isEmpty() ? subject + " is forbidden: " : "forbidden: ") + cause,
        Tree.of(
            "name",
            name.isEmpty() ? null : name,
            "group",
            group.isEmpty() ? null : group,
            "kind",
            plural.isEmpty() ? null : plural));
  }

  /** Returns the words after "cannot" in an error. */
  @Override
  public String toString() {
    return path.isEmpty()
        ? "%s resource \"%s\" in API group \"%s\" %s"
            .formatted(
                verb,
                resource,
                group,
                namespace.isEmpty()
                    ? "at the cluster scope"
                    : "in the namespace \"" + namespace + "\"")
        : "%s path \"%s\"".formatted(verb, path);
  }
}
