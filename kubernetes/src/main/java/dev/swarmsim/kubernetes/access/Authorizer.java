package dev.swarmsim.kubernetes.access;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.TreeJson;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides by roles and bindings, as Kubernetes' RBAC authorizer does. Rules only grant: what none
 * grants is forbidden.
 */
public record Authorizer(ObjectCache objects) {
  /**
   * The product of a rule's lists can be huge, so only this many of its permissions are compared.
   */
  private static final int MAX_COMPARED = 10_000;

  /**
   * A binding that applies to a user.
   *
   * @param role empty if it does not exist
   */
  public record Grant(Tree binding, Tree role) {
    /** Returns Kubernetes' words for a role that does not exist. */
    String missing() {
      return "%s.rbac.authorization.k8s.io \"%s\" not found"
          .formatted(
              binding.text("roleRef.kind").toLowerCase(Locale.ROOT), binding.text("roleRef.name"));
    }
  }

  /**
   * Returns the bindings of the cluster and of a namespace, which may be empty, that name a user.
   */
  public List<Grant> grants(ApiUser identity, String namespace) {
    return Stream.concat(
            objects.all(ApiKind.CLUSTER_ROLE_BINDING).stream(),
            objects.in(ApiKind.ROLE_BINDING, namespace).stream())
        .filter(binding ->
            binding.trees("subjects").stream()
                .anyMatch(subject -> identity.is(subject, binding.namespace())))
        .map(binding -> new Grant(binding, role(binding)))
        .toList();
  }

  private Tree role(Tree binding) {
    boolean own = binding.text("roleRef.kind").equals("Role");
    return objects
        .find(
            own ? ApiKind.ROLE : ApiKind.CLUSTER_ROLE,
            own ? binding.namespace() : "",
            binding.text("roleRef.name"))
        .orElse(Tree.EMPTY);
  }

  /** Returns all rules that a user has in a namespace. */
  List<Tree> rules(ApiUser identity, String namespace) {
    return grants(identity, namespace).stream()
        .flatMap(grant -> grant.role().trees("rules").stream())
        .toList();
  }

  public boolean allows(ApiUser identity, Access access) {
    return identity.isAdmin()
        || rules(identity, access.namespace()).stream().anyMatch(access::isGrantedBy);
  }

  /** Returns the errors of a user's bindings whose roles do not exist; empty if there are none. */
  String missingRoles(ApiUser identity, String namespace) {
    List<String> missing =
        grants(identity, namespace).stream()
            .filter(grant -> grant.role().isEmpty())
            .map(Grant::missing)
            .distinct()
            .toList();
    return missing.isEmpty() ? "" : "RBAC: " + (missing.size() == 1 ? missing.getFirst() : missing);
  }

  /** Returns the error of a server that knows no role of a user. */
  public static ApiError withoutRoles(String user, Access access) {
    return access.forbidden("User \"" + user + "\" cannot " + access);
  }

  /** Throws an {@link ApiError} unless a user has a permission. */
  public void require(ApiUser identity, Access access) {
    if (!allows(identity, access)) {
      String missing = missingRoles(identity, access.namespace());
      throw access.forbidden(
          "User \""
              + identity.user()
              + "\" cannot "
              + access
              + (missing.isEmpty() ? "" : ": " + missing));
    }
  }

  /**
   * Returns the user as whom a caller acts, or throws an {@link ApiError}.
   *
   * @param user empty for the caller itself
   */
  public ApiUser actingAs(ApiUser caller, String user, List<String> groups) {
    if (user.isEmpty()) {
      if (!groups.isEmpty()) {
        throw ApiError.badRequest(
            "requested the groups " + groups + " without impersonating a user");
      }
      return caller;
    }
    ApiUser other = ApiUser.named(user, groups);
    require(caller, other.impersonation());
    groups.forEach(
        group -> require(caller, new Access("impersonate", "", "groups", "", group, "")));
    return other;
  }

  /**
   * Rejects a role or a binding that grants more than its author has, unless the author has the
   * verb "escalate" or "bind" for that role.
   */
  public void requireHeld(ApiUser author, ApiKind kind, Tree object) {
    boolean binds = object.has("roleRef");
    ApiKind ofRole =
        !binds
            ? kind
            : object.text("roleRef.kind").equals("Role") ? ApiKind.ROLE : ApiKind.CLUSTER_ROLE;
    String roleName = object.text("roleRef.name", object.name());
    if (allows(
        author,
        Access.to(
            binds ? "bind" : "escalate", ofRole.resource(), "", object.namespace(), roleName))) {
      return;
    }
    Tree role = binds ? role(object) : object;
    if (role.isEmpty()) {
      throw ApiError.notFound(kind.resource(), roleName);
    }
    List<Tree> held = rules(author, object.namespace());
    List<Access> asked =
        role.trees("rules").stream().flatMap(Authorizer::parts).limit(MAX_COMPARED + 1).toList();
    if (asked.size() > MAX_COMPARED) {
      throw ApiError.forbidden(
          kind,
          object.name(),
          "swarmsim compares at most "
              + MAX_COMPARED
              + " permissions with those of their author; split the role");
    } else if (!binds
        && object.has("aggregationRule")
        && held.stream().noneMatch(new Access("*", "*", "*", "", "", "")::isGrantedBy)) {
      throw ApiError.forbidden(
          kind, object.name(), "must have cluster-admin privileges to use the aggregationRule");
    }
    var lacking = new TreeMap<String, List<String>>();
    asked.stream()
        .filter(access -> held.stream().noneMatch(access::isGrantedBy))
        .forEach(access ->
            lacking.computeIfAbsent(target(access), _ -> new ArrayList<>()).add(access.verb()));
    if (!lacking.isEmpty()) {
      throw ApiError.forbidden(
          kind,
          object.name(),
          "user \"%s\" (groups=%s) is attempting to grant RBAC permissions not currently held:\n%s"
              .formatted(
                  author.user(),
                  quoted(author.groups()),
                  lacking.entrySet().stream()
                      .map(rule -> "{" + rule.getKey() + ", Verbs:" + quoted(rule.getValue()) + "}")
                      .collect(Collectors.joining("\n"))));
    }
  }

  private static Stream<Access> parts(Tree rule) {
    var parts = new ArrayList<Access>();
    List<String> names = rule.has("resourceNames") ? rule.texts("resourceNames") : List.of("");
    for (String verb : rule.texts("verbs")) {
      rule.texts("nonResourceURLs").forEach(url -> parts.add(Access.toPath(verb, url)));
      for (String group : rule.texts("apiGroups")) {
        for (String resource : rule.texts("resources")) {
          names.forEach(name -> parts.add(new Access(verb, group, resource, "", name, "")));
          if (parts.size() > MAX_COMPARED) {
            return parts.stream();
          }
        }
      }
      if (parts.size() > MAX_COMPARED) {
        break;
      }
    }
    return parts.stream();
  }

  private static String target(Access access) {
    return access.path().isEmpty()
        ? "APIGroups:[\"%s\"], Resources:[\"%s\"]".formatted(access.group(), access.resource())
            + (access.name().isEmpty() ? "" : ", ResourceNames:" + quoted(List.of(access.name())))
        : "NonResourceURLs:" + quoted(List.of(access.path()));
  }

  private static String quoted(List<String> words) {
    return words.stream().map(TreeJson::of).collect(Collectors.joining(" ", "[", "]"));
  }

  /**
   * Returns the rules that a role with an {@code aggregationRule} gets from the roles it selects.
   */
  public static List<Tree> aggregated(Tree role, Collection<Tree> clusterRoles) {
    return role.trees("aggregationRule.clusterRoleSelectors").stream()
        .map(selector -> Selector.at(Tree.of("selector", selector), "selector"))
        .flatMap(selector ->
            clusterRoles.stream()
                .filter(
                    other -> !other.name().equals(role.name()) && selector.matches(other.labels())))
        .flatMap(other -> other.trees("rules").stream())
        .distinct()
        .toList();
  }
}
