package dev.swarmsim.kubernetes.apiserver;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.custom.CustomType;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.ApiView;
import dev.swarmsim.kubernetes.schema.ResourceName;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Applies admission webhooks without calling any. One whose service has no ready pod fails a
 * request, unless its failure policy is Ignore. Any other allows it unchanged.
 */
public record Webhooks(ObjectCache objects) {
  /**
   * The subresources that are created for each pod that starts: the pod itself, and its binding.
   */
  public static final List<String> OF_NEW_PODS = List.of("", "binding");

  /**
   * A write, as webhooks select it.
   *
   * @param operation CREATE, UPDATE or DELETE
   * @param versions the new and the old object, as far as they exist
   */
  record Write(String operation, ResourceName resource, String subresource, List<Tree> versions) {}

  /** Applies the webhooks of one kind of configuration, or throws an {@link ApiError}. */
  void apply(ApiKind configurations, Write write, List<String> warnings) {
    // Otherwise a broken webhook could prevent its own removal.
    if (write.resource().group().equals(configurations.resource().group())) {
      return;
    }
    for (Tree configuration : objects.all(configurations)) {
      for (Tree hook : configuration.trees("webhooks")) {
        if (matches(hook, write)) {
          Optional<String> failure = failure(hook);
          if (failure.isEmpty()) {
            warnings.add(
                "swarmsim does not call the webhook \"%s\", and assumes that it allows the request unchanged"
                    .formatted(hook.text("name")));
          } else if (hook.text("failurePolicy").equals("Fail")) {
            String cause =
                "failed calling webhook \"%s\": failed to call webhook: Post \"https://%s.%s.svc:%d%s?timeout=%ds\": %s"
                    .formatted(
                        hook.text("name"),
                        hook.text("clientConfig.service.name"),
                        hook.text("clientConfig.service.namespace"),
                        hook.number("clientConfig.service.port"),
                        hook.text("clientConfig.service.path", "/"),
                        hook.number("timeoutSeconds"),
                        failure.get());
            throw new ApiError(
                500,
                "InternalError",
                "Internal error occurred: " + cause,
                Tree.of("causes", List.of(Tree.of("message", cause))));
          }
        }
      }
    }
  }

  /**
   * Returns whether a webhook's rules and selectors match a write.
   *
   * @param operation CREATE, UPDATE or DELETE
   * @param versions the new and the old object, as far as they exist
   */
  public boolean selects(
      Tree hook, String operation, ResourceName resource, String subresource, List<Tree> versions) {
    return matches(hook, new Write(operation, resource, subresource, versions));
  }

  private boolean matches(Tree hook, Write write) {
    Tree object = write.versions().getFirst();
    Tree namespace =
        write.resource().equals(ApiKind.NAMESPACE.resource())
            ? object
            : objects.find(ApiKind.NAMESPACE, "", object.namespace()).orElse(Tree.EMPTY);
    return hook.trees("rules").stream()
            .anyMatch(rule -> matches(rule, hook.text("matchPolicy").equals("Exact"), write))
        && (namespace.isEmpty()
            || Selector.at(hook, "namespaceSelector").matches(namespace.labels()))
        && write.versions().stream()
            .anyMatch(version -> Selector.at(hook, "objectSelector").matches(version.labels()));
  }

  private boolean matches(Tree rule, boolean exact, Write write) {
    ResourceName resource = write.resource();
    return lists(rule, "operations", write.operation())
        && lists(rule, "apiGroups", resource.group())
        && (lists(rule, "apiVersions", resource.version())
            || (!exact && otherVersions(write).anyMatch(rule.texts("apiVersions")::contains)))
        && !rule.text("scope").equals(resource.namespaced() ? "Cluster" : "Namespaced")
        && rule.texts("resources").stream()
            .map(pattern -> (pattern + "/").split("/", -1))
            .anyMatch(parts ->
                (parts[0].equals("*") || parts[0].equals(resource.plural()))
                    && (parts[1].equals("*") || parts[1].equals(write.subresource())));
  }

  private Stream<String> otherVersions(Write write) {
    ResourceName own = write.resource();
    return Stream.of(
            CustomType.served(objects).stream().map(CustomType::resource),
            Stream.of(ApiView.values()).map(ApiView::resource),
            Stream.of(ApiKind.AUTOSCALER.resource()))
        .flatMap(Function.identity())
        .filter(one -> one.group().equals(own.group()) && one.plural().equals(own.plural()))
        .map(ResourceName::version);
  }

  private static boolean lists(Tree rule, String field, String value) {
    return rule.texts(field).contains("*") || rule.texts(field).contains(value);
  }

  /** Returns why a call of a webhook would fail. One with a URL is taken to be reachable. */
  public Optional<String> failure(Tree hook) {
    Tree reference = hook.tree("clientConfig.service");
    if (reference.isEmpty()) {
      return Optional.empty();
    }
    Tree service =
        objects
            .find(ApiKind.SERVICE, reference.text("namespace"), reference.text("name"))
            .orElse(Tree.EMPTY);
    long port = reference.number("port");
    if (service.isEmpty()) {
      return Optional.of("service \"" + reference.text("name") + "\" not found");
    } else if (service.has("spec.externalName")) {
      return Optional.empty();
    } else if (service.trees("spec.ports").stream()
        .noneMatch(offered -> offered.number("port") == port)) {
      return Optional.of(
          "no service port %d found for service \"%s\"".formatted(port, service.name()));
    }
    boolean ready =
        objects
            .selected(
                ApiKind.ENDPOINT_SLICE,
                service.namespace(),
                Selector.ofLabels(Tree.of("kubernetes.io/service-name", service.name())))
            .stream()
            .flatMap(slice -> slice.trees("endpoints").stream())
            .anyMatch(endpoint -> !endpoint.isOff("conditions.ready"));
    return ready
        ? Optional.empty()
        : Optional.of(
            "dial tcp %s:%d: connect: connection refused"
                .formatted(service.text("spec.clusterIP"), port));
  }
}
