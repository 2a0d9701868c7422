package dev.swarmsim.simulator.kube.explain;

import dev.swarmsim.kubernetes.access.ApiUser;
import dev.swarmsim.kubernetes.access.Authorizer;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.run.explain.Conclusion;
import java.util.List;
import java.util.stream.Stream;

/** Explains what roles and their bindings allow a service account. */
record AccountReasons(ObjectCache objects) {

  private List<Authorizer.Grant> grants(Tree account) {
    ApiUser identity = ApiUser.ofAccount(account.namespace(), account.name());
    return objects.all(ApiKind.NAMESPACE).stream()
        .flatMap(namespace -> new Authorizer(objects).grants(identity, namespace.name()).stream())
        .filter(grant -> grant.binding().labels().get("kubernetes.io/bootstrapping") == null)
        .distinct()
        .toList();
  }

  private static String named(Tree object) {
    return object.text("kind") + " " + object.name();
  }

  /** Returns a line for each rule that a service account has. */
  List<String> permissions(Tree account) {
    return grants(account).stream()
        .flatMap(grant ->
            grant.role().trees("rules").stream()
                .map(rule ->
                    "may %s %s%s %s, by %s and %s"
                        .formatted(
                            String.join(", ", rule.texts("verbs")),
                            String.join(
                                ", ",
                                rule.texts(
                                    rule.has("resources") ? "resources" : "nonResourceURLs")),
                            rule.has("resourceNames")
                                ? " named " + String.join(", ", rule.texts("resourceNames"))
                                : "",
                            grant.binding().namespace().isEmpty()
                                ? "everywhere"
                                : "in " + grant.binding().namespace(),
                            named(grant.binding()),
                            named(grant.role()))))
        .toList();
  }

  Stream<Conclusion> ofAccount(Tree account) {
    List<Authorizer.Grant> grants = grants(account);
    return grants.isEmpty()
        ? Stream.of(
            new Conclusion(
                "every request for an object is forbidden",
                "no binding has this account among its subjects",
                "bind a role to it, with its namespace and name as the subject"))
        : grants.stream()
            .filter(grant -> grant.role().isEmpty())
            .map(grant ->
                new Conclusion(
                    named(grant.binding()) + " grants nothing, because its role does not exist",
                    "roleRef: "
                        + grant.binding().text("roleRef.kind")
                        + " "
                        + grant.binding().text("roleRef.name"),
                    "create that role, or replace the binding; its roleRef cannot be changed"));
  }
}
